/** The server's clocks, randomness and sockets. There are two implementations: Node, and the room simulation. */
import { randomInt } from 'node:crypto';
import { SocketScheduler } from './limits/socket-scheduler.ts';

export interface ServerPlatform {
  /** Reads a monotonic clock, in ms, so that a change of the system time cannot time out all connections. */
  readonly now: () => number;
  /** Reads the wall clock, in ms since 1970. Processes that share a room order their events by it. */
  readonly wallClock: () => number;
  /** Calls `run` once, after `ms`. Returns a function that cancels this. The timer keeps no process alive. */
  readonly after: (ms: number, run: () => void) => () => void;
  /** An unpredictable whole number in [0, `n`). */
  readonly randomBelow: (n: number) => number;
  /** Turns upgrade requests into WebSockets. */
  createSockets(): Pick<SocketScheduler, 'accept' | 'refuse'>;
}

export const nodePlatform: ServerPlatform = {
  now: () => performance.now(),
  wallClock: () => Date.now(),
  after(ms, run) {
    const timer = setTimeout(run, ms).unref();
    return () => clearTimeout(timer);
  },
  randomBelow: (n) => randomInt(n),
  createSockets: () => new SocketScheduler(),
};

/** Calls `run` every `ms`. Returns a function that stops this. */
export function repeatEvery({ after }: ServerPlatform, ms: number, run: () => void): () => void {
  const tick = (): void => {
    cancel = after(ms, tick);
    run();
  };
  let cancel = after(ms, tick);
  return () => cancel();
}
