/** Who is in the room, as far as this tab knows from signaling, from links, and from what members say of themselves. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { membersKeptMax } from '#protocols/shared/kit/collections/member-map.ts';
import type { DeviceReport } from './entry/device-report.ts';
import type { ShareKey } from '#runtime/membership/share-key.ts';

export interface MemberInfo {
  readonly id: MemberId;
  /** The name that the person typed; empty until it is known. Screens show `Moderation.nameOf` instead. */
  readonly name: string;
  /** Whether the signaling server or a link shows the member to be present. A failed link or dial resets it. */
  readonly present: boolean;
  /** Whether the signaling server lists this member as connected, regardless of the state of the link to it. */
  readonly isAtServer: boolean;
  readonly wantsSeat: boolean;
  /** The peers to which this member reports having a link. */
  readonly linkedWith: readonly MemberId[];
  /** The member's BLS key for signature shares; `null` until the key's proofs are verified. */
  readonly shareKey: ShareKey | null;
  /** The member's latest report about its device; `null` if none has arrived. */
  readonly device: DeviceReport | null;
}

const unknown = {
  name: '',
  present: false,
  isAtServer: false,
  wantsSeat: true,
  linkedWith: [],
  shareKey: null,
  device: null,
};

export class MemberDirectory {
  readonly #members = new Map<MemberId, MemberInfo>();
  #version = 0;

  /** A counter that increases when a member joins, leaves or gets a name. */
  get version(): number {
    return this.#version;
  }

  get(id: MemberId): MemberInfo | undefined {
    return this.#members.get(id);
  }

  all(): readonly MemberInfo[] {
    return [...this.#members.values()];
  }

  present(): readonly MemberInfo[] {
    return this.all().filter(({ present }) => present);
  }

  forget(id: MemberId): void {
    if (this.#members.delete(id)) this.#version++;
  }

  /** Updates a member; `true` if anything has changed. The first name stays: it is bound to the key. */
  note(id: MemberId, update: Partial<Omit<MemberInfo, 'id'>>): boolean {
    const before = this.#members.get(id) ?? { id, ...unknown };
    const name = before.name || (update.name ?? '');
    const after = { ...before, ...update, name };
    this.#members.set(id, after);
    if (this.#members.size > membersKeptMax) this.#forgetOne();
    if (name !== before.name || after.present !== before.present) this.#version++;
    return JSON.stringify(before) !== JSON.stringify(after);
  }

  /** Evicts the oldest absent member, so that Sybil identities cannot fill the memory. */
  #forgetOne(): void {
    const all = this.all();
    const { id } = all.find((one) => !one.present && !one.isAtServer) ?? (all.at(-1) as MemberInfo);
    this.#members.delete(id);
  }
}
