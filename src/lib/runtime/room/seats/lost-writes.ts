/**
 * Follows the writes that a lying disk keeps in the memory of a replica's worker, in one epoch. A reload or a closed
 * tab loses them as a crash does, and the next page must know that. So the seat stores a mark while there are any.
 */
import type { UnstoredWrites } from '#runtime/host/storage/disk-cache.ts';
import type { Seat } from './seats.ts';

/** The key of the record that marks unflushed writes. Its value is the cluster id of the epoch. */
const markKey = 'unstored';

export class LostWriteTracker {
  /** The unstored writes that the running worker holds, or that the last one has lost; `null` if there are none. */
  unstored: UnstoredWrites | null = null;
  /** Whether acknowledged writes were lost in this epoch. The replica then counts as faulty until the epoch ends. */
  hasLost = false;
  readonly #seat: Pick<Seat, 'get' | 'put'>;
  readonly #cluster: string;
  readonly #onLost: () => void;
  #isDown = false;

  /** @param onLost called at the first loss */
  constructor(seat: Pick<Seat, 'get' | 'put'>, cluster: string, onLost: () => void) {
    this.#seat = seat;
    this.#cluster = cluster;
    this.#onLost = onLost;
  }

  /** Checks whether an earlier page load left unstored writes, which are then lost. */
  async load(): Promise<void> {
    const mark = await this.#seat.get(markKey);
    if (mark.ok && mark.value === this.#cluster) this.#lose();
  }

  /** Handles the worker's report of its unflushed writes. The report may arrive after the crash. */
  report(unstored: UnstoredWrites | null): void {
    const hasTurned = (unstored === null) !== (this.unstored === null);
    this.unstored = unstored;
    if (hasTurned && !this.hasLost) void this.#seat.put(markKey, unstored && this.#cluster);
    if (this.#isDown) this.crashed();
  }

  crashed(): void {
    this.#isDown = true;
    if (this.unstored) this.#lose();
  }

  started(): void {
    this.#isDown = false;
    this.unstored = null;
  }

  #lose(): void {
    if (this.hasLost) return;
    this.hasLost = true;
    this.#onLost();
  }
}
