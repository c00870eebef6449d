/** Stores a check's state for each replica. The state must be plain data, because a fork clones it. */
export class PerReplica<Value> {
  readonly #first: () => Value;
  #values: Value[] = [];
  /** Values that are shared with a fork. `of` copies each one on its next access. */
  #shared: readonly Value[] = [];

  /** @param first makes the value of a replica when it is first needed */
  constructor(first: () => Value) {
    this.#first = first;
  }

  of(id: number): Value {
    const shared = this.#shared[id];
    return (this.#values[id] ??= shared ? structuredClone(shared) : this.#first());
  }

  /** Returns an independent copy: later changes to one object do not affect the other. */
  fork(): PerReplica<Value> {
    this.#shared = Object.assign([...this.#shared], this.#values);
    this.#values = [];
    const copy = new PerReplica(this.#first);
    copy.#shared = this.#shared;
    return copy;
  }
}
