/** `npm run replay`: plays a saved run again. */
import {
  BadArguments,
  print,
  progressPrinter,
  readFile,
  runCommand,
  threadsFor,
} from './command.ts';
import { budgets } from '#runtime/budget/limits.ts';
import { codeVersionNow } from '#runtime/replay/code-version.ts';
import type { ForeignCode, Tried } from '#runtime/replay/jobs.ts';
import { tryRun } from '#runtime/replay/trial.ts';
import type { ReplayWords } from '#runtime/replay/words.ts';

const usage = `Usage: npm run replay -- <file>

Steps new replicas through a saved run, and compares every effect and every
write with the recorded ones. Students' files in it run in a sandbox.

Exit status 0: all are equal. 1: some are not. 2: the file or a part of it could not be replayed.`;

async function main(args: readonly string[]): Promise<number> {
  const [name, ...rest] = args;
  if (name === undefined || name.startsWith('-') || rest.length > 0) {
    throw new BadArguments('Name one file: npm run replay -- synod-K7PQ2X.run.gz');
  }
  const file = readFile(name, budgets.run.bytesMax);
  const code = codeVersionNow();
  const start = threadsFor(new URL('../lib/runtime/replay/jobs.ts', import.meta.url), 'replayJob');
  const play = (foreignCode: ForeignCode): Promise<Tried> =>
    tryRun(start, { file, code, foreignCode }, { told: progressPrinter('Playing') }).catch(
      (error: Error) => Promise.reject(new BadArguments(error.message)),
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

await runCommand(usage, main);
