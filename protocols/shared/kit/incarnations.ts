/** Shared by the checkers of all protocols: their findings, and what they know of each replica since its last start. */
import type { Violation } from '#protocols/shared/checking/checker.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';

const noViolations: readonly Violation[] = [];

/** Collects violations until the checker drains them. */
export class Violations {
  /** The violations found since the last drain. Each part of a checker appends to this list. */
  list: Violation[] = [];

  fail(id: string, text: string): void {
    this.list.push({ id, text });
  }

  drain(): readonly Violation[] {
    if (this.list.length === 0) return noViolations;
    const found = this.list;
    this.list = [];
    return found;
  }
}

interface Incarnation<S> {
  readonly state: Readonly<S>;
}

/** One incarnation per replica at a time. A crash ends it, and a state object not seen before starts a new one. */
export class Incarnations<S extends { readonly self: ReplicaId }, L extends Incarnation<S>> {
  readonly #incarnations = new Map<ReplicaId, L>();
  readonly #createIncarnation: (state: Readonly<S>) => L;

  constructor(begin: (state: Readonly<S>) => L) {
    this.#createIncarnation = begin;
  }

  getOrCreate(state: Readonly<S>): L {
    const known = this.#incarnations.get(state.self);
    if (known?.state === state) return known;
    const incarnation = this.#createIncarnation(state);
    this.#incarnations.set(state.self, incarnation);
    return incarnation;
  }

  /** Ends the incarnation of `self` and returns it if there was one. */
  end(self: ReplicaId): L | undefined {
    const incarnation = this.#incarnations.get(self);
    this.#incarnations.delete(self);
    return incarnation;
  }

  all(): Iterable<L> {
    return this.#incarnations.values();
  }
}
