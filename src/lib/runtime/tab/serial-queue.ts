/** Runs asynchronous jobs one after the other, so that each finds what the one before has left. */

export class SerialQueue {
  #last: Promise<unknown> = Promise.resolve();

  /** Settles as `job` does. A job that fails does not stop later ones. A job must not wait for a later one. */
  run<T>(job: () => Promise<T>): Promise<T> {
    const done = this.#last.then(job);
    this.#last = done.catch(() => undefined);
    return done;
  }
}
