/** Builds the pictures of a saved run from its chronicle. No core runs, unless the file is too old to have a chronicle. */
import type { Bytes } from '#runtime/mesh/framing.ts';
import { chronicleOfRecordings } from '#runtime/replay/migration.ts';
import { readChronicle, readRunHeader } from '#runtime/replay/read-run.ts';
import type { ReplayedRun } from '#runtime/replay/replay.ts';
import { hasChronicle } from '#runtime/room/recording/saved-run-format.ts';
import type { StageHistory } from '#ui/cluster/time/stage-history.ts';
import { PlaybackBuilder } from './playback-builder.ts';

/**
 * @param replayed the replay of `file`. Only a file without a chronicle needs it
 * @param done called many times a second with the progress, from 0 to 1, and with a way to get the pictures so far
 * @param wanted with `timeline`, the run gets no pictures
 * @throws an error that says why the file cannot be shown
 */
export async function playSavedRun(
  file: Bytes,
  replayed: ReplayedRun | null,
  done: (share: number, soFar: () => StageHistory) => Promise<void> | void,
  wanted: 'pictures' | 'timeline' = 'pictures',
): Promise<StageHistory> {
  const header = readRunHeader(file);
  const old = hasChronicle(header) ? null : replayed;
  const names = old?.incarnations.map(({ head }) => [head.member, head.name] as const) ?? [];
  const builder = new PlaybackBuilder({ ...header, names: [...header.names, ...names] }, wanted);
  const progress = (share: number) => done(share, () => builder.run());
  const events = old ? chronicleOfRecordings(file, old, progress) : readChronicle(file, progress);
  for await (const event of events) builder.add(event);
  builder.end();
  const played = builder.run();
  if (played.timeline?.epochs.length === 0)
    throw new Error('The file has no step that can be shown.');
  return played;
}
