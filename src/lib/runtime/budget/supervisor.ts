/**
 * Runs a job in another thread, and ends the thread if the job hangs. A core trusts its disk and its host, so forged
 * records or events can make it loop for ever, and no check inside the same thread would run again.
 */
import {
  isChunkLoadFailure,
  chunkLoadErrorText,
  reportMissingChunk,
} from '#runtime/version/missing-chunks.ts';
import { inputBudgets } from './limits.ts';
import type { TimeSource } from './time-budget.ts';
import { Watchdog } from './watchdog.ts';

/** A job for another thread. It must call `onProgress` or yield to the event loop several times a second. */
export type SupervisedJob<Input, Progress, Result> = (
  input: Input,
  onProgress: (progress: Progress) => void,
  now?: TimeSource,
) => Promise<Result>;

export type JobThreadMessage<Progress, Result> =
  | { readonly type: 'alive' }
  | { readonly type: 'progress'; readonly progress: Progress }
  | { readonly type: 'done'; readonly result: Result }
  | { readonly type: 'failed'; readonly why: string }
  /** The thread has run out of memory. */
  | { readonly type: 'died' };

export interface JobThread {
  /** The clock that the watchdog uses for this thread. The default is the page's clock. */
  readonly now?: TimeSource;
  terminate(): void;
}

/** Starts a thread that serves a job of type `J`. */
export type StartJobThread<J> =
  J extends SupervisedJob<infer Input, infer Progress, infer Result>
    ? (input: Input, onMessage: (message: JobThreadMessage<Progress, Result>) => void) => JobThread
    : never;

/** The job has hung, or has filled the memory. */
export class JobStalledError extends Error {}

export interface SuperviseOptions<Progress> {
  readonly onProgress?: (progress: Progress) => void;
  readonly signal?: AbortSignal | undefined;
  readonly stallMs?: number;
}

const aliveEveryMs = 100;

/**
 * Runs a job in a new thread, under a watchdog. Rejects with {@link JobStalledError} if the job hangs, with the reason
 * of `signal` if it is aborted, or with the job's error message if it fails.
 */
export function superviseJob<Input, Progress, Result>(
  start: (
    input: Input,
    onMessage: (message: JobThreadMessage<Progress, Result>) => void,
  ) => JobThread,
  input: Input,
  { onProgress, signal, stallMs = inputBudgets.stallMsMax }: SuperviseOptions<Progress>,
): Promise<Result> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    let hasEnded = false;
    const thread = start(input, (message) => {
      if (hasEnded) return;
      // The watchdog starts only at the first message, because the thread needs time to load its code.
      watchdog.arm();
      if (message.type === 'progress') onProgress?.(message.progress);
      else if (message.type === 'done') end(() => resolve(message.result));
      else if (message.type === 'failed') end(() => reject(new Error(message.why)));
      else if (message.type === 'died') end(() => reject(new JobStalledError()));
    });
    const watchdog = new Watchdog(
      stallMs,
      () => end(() => reject(new JobStalledError())),
      thread.now,
    );
    const cancel = (): void => end(() => reject(signal?.reason as Error));
    signal?.addEventListener('abort', cancel);

    function end(settle: () => void): void {
      hasEnded = true;
      watchdog.disarm();
      signal?.removeEventListener('abort', cancel);
      thread.terminate();
      settle();
    }
  });
}

/** Runs `job` inside the supervised thread, and posts heartbeats, progress and the result. */
export async function serveJob<Input, Progress, Result>(
  job: SupervisedJob<Input, Progress, Result>,
  input: Input,
  post: (message: JobThreadMessage<Progress, Result>) => void,
  now?: TimeSource,
): Promise<void> {
  post({ type: 'alive' });
  setInterval(() => post({ type: 'alive' }), aliveEveryMs);
  try {
    const result = await job(input, (progress) => post({ type: 'progress', progress }), now);
    post({ type: 'done', result });
  } catch (error) {
    post({ type: 'failed', why: error instanceof Error ? error.message : String(error) });
  }
}

/** Wraps a Web Worker as a {@link JobThread}. `worker` must call {@link serveJobInWorker}. */
export function jobThreadOf<Progress, Result>(
  worker: Worker,
  input: unknown,
  onMessage: (message: JobThreadMessage<Progress, Result>) => void,
): JobThread {
  worker.onmessage = ({ data }: MessageEvent<JobThreadMessage<Progress, Result>>) => {
    if (data.type === 'failed' && isChunkLoadFailure(data.why)) reportMissingChunk();
    onMessage(data);
  };
  worker.onerror = () => onMessage({ type: 'failed', why: chunkLoadErrorText });
  worker.postMessage(input);
  return worker;
}

export function serveJobInWorker<Input, Progress, Result>(
  job: SupervisedJob<Input, Progress, Result>,
): void {
  self.onmessage = ({ data }: MessageEvent<Input>) =>
    void serveJob(job, data, (message) => self.postMessage(message));
}
