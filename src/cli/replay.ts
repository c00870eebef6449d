/** `synod replay`: plays a saved run again. */
import {
  BadArgumentsError,
  printLine,
  showPercent,
  createThreadStarter,
  ensureWritable,
} from './command-support.ts';
import { withFile } from './read-file.ts';
import { describeRun } from './run-timeline.ts';
import { computeCodeVersion } from '#runtime/replay/code-version.ts';
import type { ForeignCodeMode, ReplayJobResult } from '#runtime/replay/jobs.ts';
import { superviseReplay } from '#runtime/replay/supervised-replay.ts';
import type { ReplayReport } from '#runtime/replay/report.ts';
import { readRunFile } from '#runtime/replay/run-file.ts';
import { codeVersion } from '#runtime/room/recording/saved-run-format.ts';
import { isInstalled } from '#signaling/invocation.ts';

/** Replays the saved run in the file `name`, prints the report, and returns the exit status. */
export async function runReplayCommand(name: string, historyFile?: string): Promise<number> {
  if (historyFile !== undefined) ensureWritable(historyFile);
  const file = await withFile(name, readRunFile);
  const code = isInstalled ? codeVersion : computeCodeVersion();
  const start = createThreadStarter(
    new URL('../lib/runtime/replay/jobs.ts', import.meta.url),
    'replayJob',
  );
  const onProgress = (share: number): void => showPercent('Playing', share);
  const play = (foreignCode: ForeignCodeMode): Promise<ReplayJobResult> =>
    superviseReplay(start, { file, code, foreignCode }, { onProgress }).catch((error: Error) =>
      Promise.reject(new BadArgumentsError(error.message)),
    );
  // Students' code needs larger budgets, so only a run that contains such code is replayed with them.
  const plain = await play('skip');
  const { report } = plain.hasForeignCode ? await play('run') : plain;
  const chapters = await describeRun(file, plain.skipped, historyFile);
  for (const line of [...findingsOf(report), ...chapters, report.title]) printLine(line);
  return { equal: 0, different: 1, 'not replayed': 2 }[report.state];
}

function* findingsOf({ incarnations, gaps, difference }: ReplayReport): Generator<string> {
  for (const incarnation of incarnations) {
    yield `${incarnation.title}: ${incarnation.result}`;
    for (const gap of incarnation.gaps) yield `  ${gap}`;
  }
  yield* gaps;
  if (difference) {
    yield `first difference: ${difference.title}`;
    yield `  after     ${difference.event}`;
    yield `  recorded  ${difference.recorded}`;
    yield `  now       ${difference.now}`;
    if (difference.because !== '') yield `  ${difference.because}`;
  }
}
