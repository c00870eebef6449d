/**
 * Chooses the copy of the store that a screen without a replica shows. In a large room only three seats send theirs,
 * and under load no two copies are equal. So the screen always names the holder, and one seat cannot replace a copy
 * on which others agree (T4).
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { SeatUpdate } from './cluster-events.ts';

export type StoreCopy = Extract<SeatUpdate, { type: 'store' }>;

export class StoreCopySelector {
  shown: StoreCopy | null = null;
  /** The latest copy from each seat, with its JSON for comparisons. The newest comes last. */
  readonly #latest = new Map<ReplicaId, { readonly copy: StoreCopy; readonly text: string }>();
  /** The seats that have sent a copy of the store since the shown copy was chosen. */
  readonly #ahead = new Set<ReplicaId>();

  /** Adds a remote replica's copy. `isAlone` means that no other seat is reporting to this screen. */
  addCopy(copy: StoreCopy, { isAlone }: { readonly isAlone: boolean }): void {
    const { from, entries, total } = copy;
    const text = JSON.stringify([entries, total]);
    this.#latest.delete(from);
    const isAgreed = [...this.#latest.values()].some((other) => other.text === text);
    this.#latest.set(from, { copy, text });
    this.#ahead.add(from);
    if (!this.shown || isAlone || isAgreed || this.#ahead.size > 1) this.show(copy);
  }

  show(copy: StoreCopy): void {
    this.shown = copy;
    this.#ahead.clear();
  }

  forget(id: ReplicaId): void {
    this.#latest.delete(id);
    this.#ahead.delete(id);
    if (this.shown?.from === id) this.shown = [...this.#latest.values()].at(-1)?.copy ?? null;
  }
}
