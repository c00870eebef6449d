/** The timeline of a saved run on the command line: its chapters, and its clients' history as a file. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { createEventLoopYielder } from '#runtime/budget/time-budget.ts';
import { jepsenLinesOf } from '#runtime/cluster/judged-history.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { readRunHeader } from '#runtime/replay/read-run.ts';
import { replaySavedRun } from '#runtime/replay/replay.ts';
import { hasChronicle } from '#runtime/room/recording/saved-run-format.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';
import { chaptersOf, formatChapterLength, formatRunTime } from '#ui/cluster/timeline/chapters.ts';
import { historiesOf } from '#ui/cluster/timeline/timeline-check.ts';
import { timelineOf, type Timeline } from '#ui/cluster/timeline/timeline.ts';
import { wordingOf } from '#ui/cluster/timeline/wording.ts';
import { playSavedRun } from '#ui/screens/saved-run/play-saved-run.ts';
import { BadArgumentsError, showPercent, writeOutputFile } from './command-support.ts';

/**
 * Returns the lines to print, and writes `historyFile` if it is given.
 * @param skipped the members whose recordings a supervised replay has refused
 */
export async function describeRun(
  file: Bytes,
  skipped: readonly MemberId[],
  historyFile: string | undefined,
): Promise<string[]> {
  let timeline: Timeline;
  try {
    timeline = await timelineIn(file, skipped);
  } catch (error) {
    const { message } = error as Error;
    if (historyFile !== undefined) throw new BadArgumentsError(message);
    // The recordings have their own verdict, also if the chronicle is damaged.
    return [`No chapters. ${message}`];
  }
  const wording = wordingOf(timeline.recorder);
  const lines = chaptersOf(timeline, wording).map((chapter) => {
    const time = formatRunTime(chapter.from - timeline.from).padStart(5);
    return `${time}  ${chapter.title}, ${formatChapterLength(chapter)}. ${chapter.detail}`;
  });
  if (historyFile === undefined) return lines;
  if (timeline.recorder.lacksOperations)
    throw new BadArgumentsError(
      'An older Synod has recorded this run without its clients’ history.',
    );
  const histories = historiesOf(timeline, wording);
  await writeOutputFile(historyFile, jepsenLinesOf(histories));
  const count = histories.flatMap(({ operations }) => operations).filter(({ id }) => id).length;
  const gaps = timeline.clients.flatMap(({ member, kept, total }) =>
    kept < total ? `Operations of ${wording.nameOf(member)} are missing in it` : [],
  );
  return [...lines, `The history (${pluralize(count, 'operation')}) is in ${historyFile}`, ...gaps];
}

async function timelineIn(file: Bytes, skipped: readonly MemberId[]): Promise<Timeline> {
  const isOld = !hasChronicle(readRunHeader(file));
  const replayed = isOld ? await replaySavedRun(file, createEventLoopYielder(), { skipped }) : null;
  if (replayed && !replayed.ok) throw new Error(replayed.error);
  const onProgress = (share: number): void => showPercent('Reading', share);
  const { timeline } = await playSavedRun(file, replayed, onProgress, 'timeline');
  if (!timeline) throw new Error('The file has no chronicle.');
  return timelineOf(timeline, Infinity);
}
