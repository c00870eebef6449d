/**
 * Runs slow computations in short slices, first come, first served. The thread does its other work between two slices,
 * so many computations delay neither timers nor messages.
 */

/** Length of a slice in ms. The last computation of a slice may exceed it. */
const sliceMs = 4;

let last: Promise<unknown> = Promise.resolve();
let sliceBegan = -Infinity;

export type RunInTimeSlice = <T>(compute: () => T) => Promise<T>;

/** The result of `compute`, which runs after all earlier calls. It must not throw. */
export function runInTimeSlice<T>(compute: () => T): Promise<T> {
  const turn = last.then(async () => {
    if (performance.now() - sliceBegan > sliceMs) {
      await eventLoopTurn();
      sliceBegan = performance.now();
    }
    return compute();
  });
  last = turn;
  return turn;
}

/** Uses a message to itself, because browsers delay timers but not messages. */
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
