/**
 * Runs slow computations in short slices, first come, first served. The thread does its other work between two slices,
 * so many computations delay neither timers nor messages.
 */

/** Length of a slice in ms. The last computation of a slice may exceed it. */
const sliceMs = 4;

/** Queues `compute` behind all earlier calls, and resolves to its result. `compute` must not throw. */
export type RunInTimeSlice = <T>(compute: () => T) => Promise<T>;

interface EventLoop {
  /** The current time, in ms. */
  now(): number;
  /** Resolves after the tasks that are due now. */
  nextTask(): Promise<void>;
}

export function createTimeSlices(loop: EventLoop): RunInTimeSlice {
  let last: Promise<unknown> = Promise.resolve();
  let sliceBegan = -Infinity;
  return (compute) => {
    const turn = last.then(async () => {
      if (loop.now() - sliceBegan > sliceMs) {
        await loop.nextTask();
        sliceBegan = loop.now();
      }
      return compute();
    });
    last = turn;
    return turn;
  };
}

/** The scheduler that all slow computations of this thread share. */
export const runInTimeSlice = createTimeSlices({
  now: () => performance.now(),
  nextTask: eventLoopTurn,
});

/** Yields to the event loop. It uses a `MessageChannel`, because browsers throttle timers but not messages. */
function eventLoopTurn(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(null);
  });
}
