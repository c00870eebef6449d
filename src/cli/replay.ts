/** `npm run synod -- replay`: plays a saved run again. */
import { BadArguments, print, readFile, showPercent, threadsFor } from './command.ts';
import { budgets } from '#runtime/budget/limits.ts';
import { codeVersionNow } from '#runtime/replay/code-version.ts';
import type { ForeignCode, Tried } from '#runtime/replay/jobs.ts';
import { tryRun } from '#runtime/replay/trial.ts';
import type { ReplayWords } from '#runtime/replay/words.ts';

/** Resolves to the exit status. */
export async function runReplay(name: string): Promise<number> {
  const file = readFile(name, budgets.run.bytesMax);
  const code = codeVersionNow();
  const start = threadsFor(new URL('../lib/runtime/replay/jobs.ts', import.meta.url), 'replayJob');
  const told = (share: number): void => showPercent('Playing', share);
  const play = (foreignCode: ForeignCode): Promise<Tried> =>
    tryRun(start, { file, code, foreignCode }, { told }).catch((error: Error) =>
      Promise.reject(new BadArguments(error.message)),
    );
  // Only a run with foreign code gets the larger budgets for it.
  const plain = await play('skip');
  const { words } = plain.hasForeignCode ? await play('run') : plain;
  for (const line of reportOf(words)) print(line);
  return { equal: 0, different: 1, 'not replayed': 2 }[words.state];
}

function* reportOf({ title, lives, gaps, difference }: ReplayWords): Generator<string> {
  for (const life of lives) {
    yield `${life.title}: ${life.result}`;
    for (const gap of life.gaps) yield `  ${gap}`;
  }
  yield* gaps;
  if (difference) {
    yield `first difference: ${difference.title}`;
    yield `  after     ${difference.event}`;
    yield `  recorded  ${difference.recorded}`;
    yield `  now       ${difference.now}`;
    if (difference.because !== '') yield `  ${difference.because}`;
  }
  yield title;
}
