/**
 * Chooses the copy of the store that a screen without a replica shows. In a large room only three seats send theirs,
 * and under load no two copies are equal. So the screen always names the holder, and one seat cannot replace a copy
 * on which others agree (T4).
 */
import type { ReplicaId } from '#protocols/contract/ids.ts';
import type { SeatNews } from './story/causal-order.ts';

export type StoreCopy = Extract<SeatNews, { type: 'store' }>;

export class StoreCopies {
  shown: StoreCopy | null = null;
  /** By seat, its latest copy as text. */
  readonly #texts = new Map<ReplicaId, string>();
  /** The seats that have sent another copy since the shown one. */
  readonly #ahead = new Set<ReplicaId>();

  /** @param isEnough whether the word of its holder is enough: it is this tab's replica, or the only one that is heard */
  take(copy: StoreCopy, isEnough: boolean): void {
    const { from, entries, total } = copy;
    if (!isEnough) {
      const text = JSON.stringify([entries, total]);
      const others = [...this.#texts].filter(([id]) => id !== from);
      const isAgreed = others.some(([, its]) => its === text);
      this.#texts.set(from, text);
      this.#ahead.add(from);
      if (this.shown && !isAgreed && this.#ahead.size < 2) return;
    }
    this.shown = copy;
    this.#ahead.clear();
  }

  forget(id: ReplicaId): void {
    this.#texts.delete(id);
    this.#ahead.delete(id);
    if (this.shown?.from === id) this.shown = null;
  }
}
