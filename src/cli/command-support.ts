/** Helpers for all commands: output, errors, files, and worker threads. For Node only. */
import { accessSync, closeSync, constants, openSync, rmSync, statSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { Worker } from 'node:worker_threads';
import { escapeUnprintable } from '#protocols/shared/contract/display/words.ts';
import { OverBudgetError } from '#runtime/budget/limits.ts';
import type { JobThreadMessage, JobThread } from '#runtime/budget/supervisor.ts';
import type { TimeSource } from '#runtime/budget/time-budget.ts';
import { FileContentError } from '#signaling/file-text.ts';
import { ProgressLine } from './progress.ts';

/** The command line or its file is invalid; the message is a sentence that says why. */
export class BadArgumentsError extends Error {}

/** Whether `error` is about the user's input, so that its message says all. */
export const isInputError = (error: unknown): boolean =>
  [BadArgumentsError, OverBudgetError, FileContentError].some((type) => error instanceof type);

/** An error message may quote an untrusted file, so its length is limited. */
const errorCharactersMax = 1_000;

const progress = new ProgressLine(process.stderr);

/** Shows the progress of long work on the standard error. It is cheap enough to call a thousand times a second. */
export const showProgress = (text: string): void => progress.update(escapeUnprintable(text));

/** Shows progress as a percentage. `share` is between 0 and 1. */
export const showPercent = (what: string, share: number): void =>
  showProgress(`${what}: ${Math.floor(100 * share)} %`);

export const endProgress = (): void => progress.end();

/** Prints one line of the result. */
export function printLine(line: string): void {
  progress.interrupt(() => console.log(escapeUnprintable(line)));
}

/** Prints trusted text with several lines. Use {@link printLine} for untrusted text, because it escapes line breaks. */
export const printLines = (text: string): void => text.split('\n').forEach(printLine);

/** Prints one line on the standard error: an error, or a message that is no part of the result. */
export function printWarning(line: string): void {
  const cut = line.length > errorCharactersMax ? `${line.slice(0, errorCharactersMax)}…` : line;
  progress.interrupt(() => console.error(escapeUnprintable(cut)));
}

const unwritableFileError = (file: string, cause: unknown): BadArgumentsError =>
  new BadArgumentsError(`${file} cannot be written: ${(cause as Error).message}`);

/**
 * Checks that `file` is writable, so that a command can fail early. It changes no file and leaves none behind.
 * @throws BadArgumentsError
 */
export function ensureWritable(file: string): void {
  try {
    const stats = statSync(file, { throwIfNoEntry: false });
    if (stats?.isDirectory()) throw new Error('it is a folder.');
    if (stats) return accessSync(file, constants.W_OK);
    closeSync(openSync(file, 'wx'));
    rmSync(file);
  } catch (error) {
    throw unwritableFileError(file, error);
  }
}

/** @throws BadArgumentsError, for example if the disk is full */
export const writeOutputFile = (file: string, text: string | Iterable<string>): Promise<void> =>
  writeFile(file, text).catch((error: unknown) => Promise.reject(unwritableFileError(file, error)));

const lastReading = { at: -Infinity, ms: 0 };

/** This process's CPU time, cached for 1 ms. Time budgets use it so that load from other programs does not count. */
export const processorTimeMs: TimeSource = () => {
  const at = performance.now();
  if (at - lastReading.at >= 1) {
    const { user, system } = process.cpuUsage();
    lastReading.at = at;
    lastReading.ms = (user + system) / 1_000;
  }
  return lastReading.ms;
};

/** Creates a function that starts a command's {@link JobThread}. It runs the job that `module` exports as `name`. */
export function createThreadStarter(module: URL, name: string) {
  return <Progress, Result>(
    input: unknown,
    onMessage: (message: JobThreadMessage<Progress, Result>) => void,
  ): JobThread => {
    const workerData = { module: module.href, name, input };
    const worker = new Worker(new URL('./command-thread.ts', import.meta.url), { workerData });
    worker.on('message', onMessage);
    worker.on('error', (error: NodeJS.ErrnoException) => {
      const isFull = error.code === 'ERR_WORKER_OUT_OF_MEMORY';
      onMessage(isFull ? { type: 'died' } : { type: 'failed', why: error.message });
    });
    return { now: processorTimeMs, terminate: () => void worker.terminate() };
  };
}
