import type { MemberId } from '#protocols/shared/contract/ids.ts';

/** Many times the members and bots of a full room. */
export const membersKeptMax = 1_024;

/**
 * A map by member that keeps the {@link membersKeptMax} entries that were set last. Keys are free, so a guest who
 * returns with new ones would fill a plain map.
 */
export class MemberMap<V> extends Map<MemberId, V> {
  override set(member: MemberId, value: V): this {
    this.delete(member);
    super.set(member, value);
    if (this.size > membersKeptMax) this.delete(this.keys().next().value as MemberId);
    return this;
  }

  /** The entry of `member`, which `create` makes if there is none. */
  ensure(member: MemberId, create: () => V): V {
    const known = this.get(member);
    if (known !== undefined) return known;
    const value = create();
    this.set(member, value);
    return value;
  }
}
