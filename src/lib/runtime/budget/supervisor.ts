/**
 * Runs a job in another thread, and ends the thread if the job hangs. A core trusts its disk and its host, so forged
 * records or events can make it loop for ever, and no check inside the same thread would run again.
 */
import { isLoadFailure, notLoaded, reportMissingPart } from '#runtime/version/missing-parts.ts';
import { budgets } from './limits.ts';
import type { Now } from './time.ts';
import { Watchdog } from './watchdog.ts';

/** `told` gets its progress. It must call `told` or wait for something several times a second. */
export type SupervisedJob<Input, Progress, Result> = (
  input: Input,
  told: (progress: Progress) => void,
  now?: Now,
) => Promise<Result>;

export type FromThread<Progress, Result> =
  | { readonly type: 'alive' }
  | { readonly type: 'progress'; readonly progress: Progress }
  | { readonly type: 'done'; readonly result: Result }
  | { readonly type: 'failed'; readonly why: string }
  /** The thread has run out of memory. */
  | { readonly type: 'died' };

export interface Thread {
  /** The clock by which a silence is measured; by default, that of the page. */
  readonly now?: Now;
  terminate(): void;
}

/** Starts a thread that serves a job of type `J`. */
export type StartThread<J> =
  J extends SupervisedJob<infer Input, infer Progress, infer Result>
    ? (input: Input, hear: (message: FromThread<Progress, Result>) => void) => Thread
    : never;

/** The job has hung, or has filled the memory. */
export class Stalled extends Error {}

export interface Supervision<Progress> {
  readonly told?: (progress: Progress) => void;
  readonly signal?: AbortSignal | undefined;
  readonly stallMs?: number;
}

const aliveEveryMs = 100;

/** Rejects with {@link Stalled}, with the reason of `signal`, or with an error that has the job's own message. */
export function supervise<Input, Progress, Result>(
  start: (input: Input, hear: (message: FromThread<Progress, Result>) => void) => Thread,
  input: Input,
  { told, signal, stallMs = budgets.stallMsMax }: Supervision<Progress>,
): Promise<Result> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    let hasEnded = false;
    const thread = start(input, (message) => {
      if (hasEnded) return;
      // Until its first message, the thread loads its code.
      watchdog.expect();
      if (message.type === 'progress') told?.(message.progress);
      else if (message.type === 'done') end(() => resolve(message.result));
      else if (message.type === 'failed') end(() => reject(new Error(message.why)));
      else if (message.type === 'died') end(() => reject(new Stalled()));
    });
    const watchdog = new Watchdog(stallMs, () => end(() => reject(new Stalled())), thread.now);
    const cancel = (): void => end(() => reject(signal?.reason as Error));
    signal?.addEventListener('abort', cancel);

    function end(settle: () => void): void {
      hasEnded = true;
      watchdog.rest();
      signal?.removeEventListener('abort', cancel);
      thread.terminate();
      settle();
    }
  });
}

/** The thread's side. */
export async function serve<Input, Progress, Result>(
  job: SupervisedJob<Input, Progress, Result>,
  input: Input,
  say: (message: FromThread<Progress, Result>) => void,
  now?: Now,
): Promise<void> {
  say({ type: 'alive' });
  setInterval(() => say({ type: 'alive' }), aliveEveryMs);
  try {
    const result = await job(input, (progress) => say({ type: 'progress', progress }), now);
    say({ type: 'done', result });
  } catch (error) {
    say({ type: 'failed', why: error instanceof Error ? error.message : String(error) });
  }
}

/** A page's {@link Thread}. `worker` must call {@link serveInWorker}. */
export function threadOf<Progress, Result>(
  worker: Worker,
  input: unknown,
  hear: (message: FromThread<Progress, Result>) => void,
): Thread {
  worker.onmessage = ({ data }: MessageEvent<FromThread<Progress, Result>>) => {
    if (data.type === 'failed' && isLoadFailure(data.why)) reportMissingPart();
    hear(data);
  };
  worker.onerror = () => hear({ type: 'failed', why: notLoaded });
  worker.postMessage(input);
  return worker;
}

export function serveInWorker<Input, Progress, Result>(
  job: SupervisedJob<Input, Progress, Result>,
): void {
  self.onmessage = ({ data }: MessageEvent<Input>) =>
    void serve(job, data, (message) => self.postMessage(message));
}
