/** Who is in the room, as far as this tab knows from signaling, from links, and from what members say of themselves. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { membersKeptMax } from '#protocols/shared/kit/collections/member-map.ts';
import type { DeviceReport } from './entry/device-report.ts';
import type { ShareKey } from './accountability/bls-share-keys.ts';

export interface MemberInfo {
  readonly id: MemberId;
  /** What the person typed; empty until it is known. Screens show `Moderation.nameOf` instead. */
  readonly name: string;
  /** Whether the signaling server or a link shows the member to be present. A failed link or dial resets it. */
  readonly present: boolean;
  /** Whether the signaling server says that it has a socket among the members, whatever became of its link. */
  readonly isAtServer: boolean;
  readonly wantsSeat: boolean;
  /** Members it is linked with, by its own report. */
  readonly linkedWith: readonly MemberId[];
  /** Its BLS key for shares of aggregates, once its proofs are verified; `null` before. */
  readonly shareKey: ShareKey | null;
  /** The last report of its device; `null` before the first. */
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

  /** Grows when somebody comes, goes or gets a name. */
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
