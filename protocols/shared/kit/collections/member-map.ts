import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { BoundedMap } from './bounded-map.ts';

/** The capacity of a {@link MemberMap}: many times the members and bots of a full room. */
export const membersKeptMax = 1_024;

/**
 * A map by member that keeps the {@link membersKeptMax} entries that were set last. Sybil identities could fill a plain
 * map.
 */
export class MemberMap<V> extends BoundedMap<MemberId, V> {
  constructor() {
    super(membersKeptMax, 'write');
  }

  /** The entry of `member`, which `create` makes if there is none. */
  getOrCreate(member: MemberId, create: () => V): V {
    const known = this.get(member);
    if (known !== undefined) return known;
    const value = create();
    this.set(member, value);
    return value;
  }
}
