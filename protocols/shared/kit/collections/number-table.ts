/**
 * A map from numbers to values for sliding windows, where each number is added, kept for a while and deleted. A `Map`
 * used like that replaces its inner table every few dozen steps. In V8 each old table keeps all later ones and their
 * contents alive until the next full collection.
 */

const capacityMin = 8;

/** Marks an empty slot. */
const emptySlot = -1;

/** Each number has one slot, given by its lowest bits, so consecutive numbers never collide. */
export class NumberTable<T> {
  #slotKeys = emptySlots(capacityMin);
  #values: (T | undefined)[] = [];
  #slotsUsed = 0;
  /** Entries whose slot was taken. */
  readonly #overflow = new Map<number, T>();

  get size(): number {
    return this.#slotsUsed + this.#overflow.size;
  }

  get(number: number): T | undefined {
    const slot = this.#slotOf(number);
    if (this.#slotKeys[slot] === number) return this.#values[slot];
    return this.#overflow.size === 0 ? undefined : this.#overflow.get(number);
  }

  has(number: number): boolean {
    return this.get(number) !== undefined;
  }

  /** `number` must be an integer of at least 0. */
  set(number: number, value: T): void {
    const occupant = this.#slotKeys[this.#slotOf(number)];
    if (occupant !== emptySlot && occupant !== number) this.#growIfCrowded();
    this.#put(number, value);
  }

  delete(number: number): void {
    const slot = this.#slotOf(number);
    if (this.#slotKeys[slot] !== number) {
      this.#overflow.delete(number);
      return;
    }
    this.#slotKeys[slot] = emptySlot;
    this.#values[slot] = undefined;
    this.#slotsUsed--;
  }

  /**
   * A copy of the keys, safe to iterate while the table changes. The order depends only on past `set` and `delete`
   * calls.
   */
  keys(): number[] {
    const keys = this.#slotKeys.filter((number) => number !== emptySlot);
    return this.#overflow.size === 0 ? keys : [...keys, ...this.#overflow.keys()];
  }

  /** In the order of {@link keys}. */
  values(): T[] {
    const values: T[] = [];
    for (const [slot, number] of this.#slotKeys.entries()) {
      if (number !== emptySlot) values.push(this.#values[slot] as T);
    }
    if (this.#overflow.size > 0) values.push(...this.#overflow.values());
    return values;
  }

  /** All entries, sorted by ascending number. */
  entries(): [number: number, value: T][] {
    const entries = [...this.#overflow];
    for (const [slot, number] of this.#slotKeys.entries()) {
      if (number !== emptySlot) entries.push([number, this.#values[slot] as T]);
    }
    return entries.sort(([a], [b]) => a - b);
  }

  #slotOf(number: number): number {
    return number & (this.#slotKeys.length - 1);
  }

  /** Doubles the capacity only if the table is half full, so that untrusted numbers cannot inflate it by collisions. */
  #growIfCrowded(): void {
    const capacity = this.#slotKeys.length;
    if (2 * this.size < capacity) return;
    const entries = this.entries();
    this.#slotKeys = emptySlots(2 * capacity);
    this.#values = [];
    this.#slotsUsed = 0;
    this.#overflow.clear();
    for (const [number, value] of entries) this.#put(number, value);
  }

  #put(number: number, value: T): void {
    const slot = this.#slotOf(number);
    const occupant = this.#slotKeys[slot];
    if ((occupant !== emptySlot && occupant !== number) || this.#overflow.has(number)) {
      this.#overflow.set(number, value);
      return;
    }
    if (occupant === emptySlot) this.#slotsUsed++;
    this.#slotKeys[slot] = number;
    this.#values[slot] = value;
  }
}

/** `capacity` must be a power of two. */
function emptySlots(capacity: number): number[] {
  return new Array<number>(capacity).fill(emptySlot);
}
