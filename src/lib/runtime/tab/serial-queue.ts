/** Runs asynchronous jobs one at a time, so that each job sees the results of the previous one. */

export class SerialQueue {
  #last: Promise<unknown> = Promise.resolve();

  /**
   * Queues `job` and returns its result. A failed job does not stop later ones. A job that waits for a later job
   * deadlocks.
   */
  run<T>(job: () => Promise<T>): Promise<T> {
    const done = this.#last.then(job);
    this.#last = done.catch(() => undefined);
    return done;
  }
}
