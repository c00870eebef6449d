/**
 * Runs in the tab of a group's founder (its first member). It keeps the room's admission list and seats in line with
 * the coordinator's assignment.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { measurePace } from '#runtime/room/epoch/automatic-pace.ts';
import { waitUntil } from '#runtime/room/wait-until.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import type { GroupMembership } from '#runtime/room/split/handles.ts';
import type { GroupHealer } from './healer.ts';
import { groupDoor, groupEpochRules, groupQuorum, groupSeatsMin, groupSizeOf } from './rules.ts';

/** How long to wait for missing members before starting an epoch with an empty store. */
const gatherMs = 8_000;
/** The same while a link to one of them is being made. A link through a far relay takes up to 12 s. */
const linkingMsMax = 14_000;
/** Debounces joins and leaves: all changes within this time cause only one new epoch. */
const settleMs = 2_000;

/** Bots replace absent people after the group has lacked a quorum for this long. */
const absenceMsMax = 60_000;

export class GroupStarter {
  readonly #handle: JoinedRoom;
  readonly #group: GroupMembership;
  readonly #healer: GroupHealer;
  /** When the seats began to need a change; `null` while they are correct. */
  #wrongSince: number | null = null;
  #noQuorumSince: number | null = null;
  #isOrdering = false;

  constructor(handle: JoinedRoom, group: GroupMembership, healer: GroupHealer) {
    this.#handle = handle;
    this.#group = group;
    this.#healer = healer;
  }

  /** Applies the big room's settings, and starts a new epoch if the seats must change. Call it about twice a second. */
  tick(): void {
    const { run, roomConfig, clock } = this.#handle.session;
    if (this.#isOrdering) return;
    this.#followOrders();
    // A new epoch would hide what a lie has done, or take the roles of an experiment away.
    const { isBroken, trial } = this.#group.place;
    if (isBroken || (trial?.deal && !trial.outcome)) return;
    const now = clock.now();
    const hasQuorum = this.#hasQuorum();
    if (hasQuorum && this.#healer.wantsNewEpoch) return this.#beginOrder('carried');
    // Count a lost quorum only while the coordinator is reachable. Otherwise this tab may be the one that is offline.
    const isDeserted = !hasQuorum && this.#group.isCoordinatorHere();
    this.#noQuorumSince = isDeserted ? (this.#noQuorumSince ?? now) : null;
    const mayWait = !roomConfig?.next && now - (this.#noQuorumSince ?? now) < absenceMsMax;
    const isRight = this.#areSeatsRight() && (hasQuorum ? !this.#replacesAbsent() : mayWait);
    this.#wrongSince = isRight ? null : (this.#wrongSince ?? now);
    if (this.#wrongSince === null) return;
    const { members, place } = this.#group;
    const isGathered = !run && members.every((id) => this.#isHere(id) || place.absent.includes(id));
    if (!isGathered && now - this.#wrongSince < (hasQuorum ? settleMs : this.#gatherMs)) return;
    this.#beginOrder(hasQuorum ? 'carried' : 'empty');
  }

  get #gatherMs(): number {
    const { links, run } = this.#handle.session;
    const isLinking = links
      .all()
      .some(({ peer, state }) => state === 'connecting' && this.#belongs(peer));
    return isLinking && !run ? linkingMsMax : gatherMs;
  }

  #beginOrder(state: 'carried' | 'empty'): void {
    this.#wrongSince = null;
    this.#isOrdering = true;
    void this.#order(state).finally(() => (this.#isOrdering = false));
  }

  #followOrders(): void {
    const { session, facilitator } = this.#handle;
    const { order, members } = this.#group;
    const door = groupDoor(members);
    if (!isSame(door, session.door)) void facilitator.changeDoor(() => door);
    if (order.lies !== session.roomConfig?.lies) void facilitator.allowLies(order.lies);
  }

  /** The seats of the pending epoch, or of the running one if none is pending. */
  get #planned(): readonly MemberId[] {
    const { roomConfig } = this.#handle.session;
    const genesis = roomConfig?.next?.draft ?? roomConfig?.genesis?.genesis;
    return genesis?.roster.map(({ id }) => id) ?? [];
  }

  #belongs(id: MemberId): boolean {
    const { bots, session } = this.#handle;
    const isOurs = this.#group.members.includes(id) || bots.isInTab(id);
    return isOurs && !session.forensics.declarationOf(id).lostDisk;
  }

  #isHere(id: MemberId): boolean {
    return this.#belongs(id) && this.#handle.session.links.isReachable(id);
  }

  /** Whether all seats belong to the group and each present member has one. An absent member keeps its seat. */
  #areSeatsRight(): boolean {
    const planned = this.#planned;
    const isSeated = (id: MemberId): boolean => planned.includes(id) || !this.#isHere(id);
    return planned.every((id) => this.#belongs(id)) && this.#group.members.every(isSeated);
  }

  /** Whether a healing gives the seats of absent people to bots. */
  #replacesAbsent(): boolean {
    return this.#healer.isHealing && !this.#planned.every((id) => this.#isHere(id));
  }

  /**
   * Whether a quorum of voters is reachable, so that the store can be carried into a new epoch. A crashed replica
   * counts, because its owner can restart it.
   */
  #hasQuorum(): boolean {
    const voters = this.#handle.session.run?.membership.voters;
    if (!voters) return false;
    return (
      voters.filter((id) => this.#isHere(id)).length >=
      groupQuorum(this.#group.protocol, voters.length)
    );
  }

  /** Orders an epoch with the present members, filled up with bots. If that fails, a later tick retries. */
  async #order(state: 'carried' | 'empty'): Promise<void> {
    const { session, bots, facilitator } = this.#handle;
    const { members, protocol } = this.#group;
    const people = members.filter((id) => this.#isHere(id));
    // During a healing, bots keep the cluster at its size.
    const kept = this.#healer.isHealing ? Math.min(this.#planned.length, groupSizeOf(protocol)) : 0;
    const gaps = Math.max(0, Math.max(kept, groupSeatsMin(protocol)) - people.length);
    if (bots.handles.length < gaps) await bots.add(gaps - bots.handles.length);
    const botIds = bots.handles.slice(0, gaps).map((bot) => bot.session.id);
    await waitUntil(session, gatherMs, () => botIds.every((id) => this.#isHere(id)));
    await facilitator.epochs.order({
      ...groupEpochRules(protocol),
      profile: await measurePace(session, people, 'guest'),
      seats: [...people, ...botIds],
      state,
    });
  }
}
