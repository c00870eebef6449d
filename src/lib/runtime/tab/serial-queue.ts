/** Runs asynchronous jobs one at a time, so that each job sees the results of the previous one. */

export class SerialQueue {
  #last: Promise<unknown> = Promise.resolve();

  /** Settles as `job` does. A job that fails does not stop later ones. A job must not wait for a later one. */
  run<T>(job: () => Promise<T>): Promise<T> {
    const done = this.#last.then(job);
    this.#last = done.catch(() => undefined);
    return done;
  }
}
