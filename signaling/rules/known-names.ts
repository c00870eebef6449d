/** Tracks the names of a room's current and former participants, so that nobody takes another's name. */
import { nameSkeletonsOf } from './names.ts';

export interface KnownName {
  /** The name with which this key first entered. The key cannot change its name in this room. */
  readonly name: string;
  /** Whether the name is still reserved. It is released when the person leaves or is expelled. */
  readonly holdsName: boolean;
}

/** Maps member ids to names, oldest first. An index by skeleton (names.ts) finds look-alike names in constant time. */
export class KnownNames extends Map<string, KnownName> {
  readonly #holders = new Map<string, Set<string>>();

  override set(id: string, known: KnownName): this {
    this.#release(id);
    for (const skeleton of known.holdsName ? nameSkeletonsOf(known.name) : []) {
      this.#holders.set(skeleton, (this.#holders.get(skeleton) ?? new Set<string>()).add(id));
    }
    return super.set(id, known);
  }

  override delete(id: string): boolean {
    this.#release(id);
    return super.delete(id);
  }

  /** Whether somebody other than `id` holds a name that looks like `name`. A disconnected person keeps their name. */
  isTaken(name: string, id: string): boolean {
    return nameSkeletonsOf(name).some((skeleton) => {
      const holders = this.#holders.get(skeleton);
      return holders !== undefined && holders.size > Number(holders.has(id));
    });
  }

  /** Others may take the name of `id` from now on. */
  free(id: string): void {
    const known = this.get(id);
    if (known?.holdsName) this.set(id, { ...known, holdsName: false });
  }

  #release(id: string): void {
    const known = this.get(id);
    for (const skeleton of known?.holdsName ? nameSkeletonsOf(known.name) : []) {
      const holders = this.#holders.get(skeleton);
      holders?.delete(id);
      if (holders?.size === 0) this.#holders.delete(skeleton);
    }
  }
}
