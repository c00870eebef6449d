/** What all commands share: their output, their errors, and how they read a stranger's file. For Node only. */
import { closeSync, openSync, readSync } from 'node:fs';
import { Worker } from 'node:worker_threads';
import { mebibytes, OverBudget } from '#runtime/budget/limits.ts';
import type { FromThread, Thread } from '#runtime/budget/supervisor.ts';
import type { Now } from '#runtime/budget/time.ts';
import { asksForHelp } from './setup/terminal.mjs';

/** The command line or its file is invalid; the message is a sentence that says why. */
export class BadArguments extends Error {}

/** Characters that could move a terminal's cursor, begin a false line, or turn the text around. */
const unprintable = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;
/** An error may quote its file. */
const errorCharactersMax = 1_000;

const escaped = (sign: string): string => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** Writes control characters as JSON does, so a line of JSON keeps its value. */
export const printable = (line: string): string => line.replace(unprintable, escaped);

/** Prints one line of the result. */
export function print(line: string): void {
  console.log(printable(line));
}

/** Prints one line of progress, or an error. */
export function warn(line: string): void {
  const cut = line.length > errorCharactersMax ? `${line.slice(0, errorCharactersMax)}…` : line;
  console.error(printable(cut));
}

/**
 * Runs a command with the arguments of this process, and sets the exit status that `main` returns. `--help` prints `usage`
 * instead. Invalid input, and input over its budget, print a sentence and give 2.
 */
export async function runCommand(
  usage: string,
  main: (args: readonly string[]) => number | Promise<number>,
): Promise<void> {
  const args = process.argv.slice(2);
  if (asksForHelp(args)) return console.log(usage);
  try {
    process.exitCode = await main(args);
  } catch (error) {
    if (!(error instanceof BadArguments || error instanceof OverBudget)) throw error;
    warn(error.message);
    process.exitCode = 2;
  }
}

const pieceBytes = 1_048_576;

/**
 * Reads piece by piece, because a pipe or a device has no size.
 *
 * @throws BadArguments if `file` cannot be read, OverBudget if it has more than `bytesMax`
 */
export function readFile(file: string, bytesMax: number): Buffer<ArrayBuffer> {
  const pieces: Buffer[] = [];
  let bytes = 0;
  try {
    const handle = openSync(file, 'r');
    for (let read = -1; read !== 0 && bytes <= bytesMax; bytes += read) {
      const piece = Buffer.allocUnsafe(pieceBytes);
      read = readSync(handle, piece);
      pieces.push(piece.subarray(0, read));
    }
    closeSync(handle);
  } catch (error) {
    throw new BadArguments(`${file} cannot be read: ${(error as Error).message}`);
  }
  if (bytes > bytesMax) throw new OverBudget(`${file} is larger than ${mebibytes(bytesMax)}.`);
  return Buffer.concat(pieces);
}

const lastReading = { at: -Infinity, ms: 0 };

/** Processor time, so that other programs cannot use up a budget. It asks the system once a millisecond at most. */
export const processorNow: Now = () => {
  const at = performance.now();
  if (at - lastReading.at >= 1) {
    const { user, system } = process.cpuUsage();
    lastReading.at = at;
    lastReading.ms = (user + system) / 1_000;
  }
  return lastReading.ms;
};

const progressEveryMs = 3_000;

/** Creates a function that prints from time to time which share, from 0 to 1, is done. */
export function progressPrinter(what: string): (share: number) => void {
  let printedAt = performance.now();
  return (share) => {
    if (performance.now() - printedAt < progressEveryMs) return;
    printedAt = performance.now();
    warn(`${what}: ${Math.floor(100 * share)} %`);
  };
}

/** Creates a function that starts a command's {@link Thread}. It runs the job that `module` exports as `name`. */
export function threadsFor(module: URL, name: string) {
  return <Progress, Result>(
    input: unknown,
    hear: (message: FromThread<Progress, Result>) => void,
  ): Thread => {
    const workerData = { module: module.href, name, input };
    const worker = new Worker(new URL('./command-thread.ts', import.meta.url), { workerData });
    worker.on('message', hear);
    worker.on('error', (error: NodeJS.ErrnoException) => {
      const isFull = error.code === 'ERR_WORKER_OUT_OF_MEMORY';
      hear(isFull ? { type: 'died' } : { type: 'failed', why: error.message });
    });
    return { now: processorNow, terminate: () => void worker.terminate() };
  };
}
