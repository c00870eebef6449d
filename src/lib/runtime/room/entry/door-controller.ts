/**
 * Controls the door from a facilitator's tab: the list of guests, who waits, and who is admitted. It also sends the
 * signaling server each policy that changes the door or the deputies, and reports who has made a link.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import {
  hasAllowList,
  policyLimits,
  packShortIds,
  type Door,
  type SignedPolicy,
} from '#signaling/rules/signed-policy.ts';
import { signalingLimits, type DoorApplicant } from '#signaling/rules/messages.ts';
import {
  createTokenBucket,
  signalingRates,
  spendTokens,
  type TokenBucket,
} from '#signaling/rules/token-bucket.ts';
import type { HallHost } from '#runtime/hall/host.ts';
import {
  withMembersAdmitted,
  withEntryMode,
  withGuestsAdmitted,
  withHall,
  withManyRemoved,
  withMembersRemoved,
  withOthersRemoved,
  withPrivacy,
} from '../config/door-changes.ts';
import type { Facilitator } from '../config/facilitator.ts';
import type { RoomConfigAndDoor } from '../config/next-epoch.ts';
import { nextConfigCounterValue } from '../config/room-config.ts';
import type { NameRecord } from '../moderation/name-table.ts';
import type { RoomSession } from '../session.ts';
import { GuestList, type ListedGuest } from './guest-list.ts';
import { RemovalLog } from './removal-log.ts';
import type { SignalingClient, SignalingEvent } from './signaling-client.ts';

export type DoorSignaling = Pick<
  SignalingClient,
  'connected' | 'on' | 'sendPolicy' | 'reportLinked'
>;

/** How often the list and the server are brought up to date, in ms. */
const pollMs = 1_000;
/** The rate limit for sending policies, below the server's so that none is dropped. Above it, only the newest is sent. */
const policyRate = {
  burst: signalingRates.entriesPerSocket.burst - 4,
  perSecond: signalingRates.entriesPerSocket.perSecond * 0.8,
};

/** The part of a policy that matters to the server. */
const termsOf = ({ delegation, door }: SignedPolicy): string =>
  JSON.stringify([delegation.edition, door]);

/** A change to the door. `listed` are the members who stay admitted when an open door closes. */
type DoorChange = (door: Door, listed: readonly MemberId[]) => Door;
type Order = (before: RoomConfigAndDoor) => RoomConfigAndDoor;

/**
 * Why the hall opens or closes: a facilitator's button, or the room's size. `overflow` never changes a hall that a
 * facilitator opened.
 */
type HallCause = 'press' | 'overflow';

/** Wraps a bulk removal so that it increments `removalsOfMany`. The hall's host sees that, and frees the seats. */
function removalOfMany(change: (door: Door) => Door): Order {
  return ({ roomConfig, door }) => {
    const removalsOfMany = nextConfigCounterValue(roomConfig.removalsOfMany);
    return { roomConfig: { ...roomConfig, removalsOfMany }, door: change(door) };
  };
}

export class DoorController {
  readonly #session: RoomSession;
  readonly #facilitator: Facilitator;
  readonly #signaling: DoorSignaling;
  readonly #hall: Pick<HallHost, 'guests' | 'listed'>;
  readonly #list: GuestList;
  readonly #removals: RemovalLog;
  readonly #waiting = new Map<string, DoorApplicant>();
  readonly #policyBucket: TokenBucket;
  /** What was last sent to the server over this connection. */
  #lastSent = { terms: '', linked: '' };
  readonly #listeners = new Set<() => void>();

  constructor(
    session: RoomSession,
    facilitator: Facilitator,
    signaling: DoorSignaling,
    hall: Pick<HallHost, 'guests' | 'listed'>,
  ) {
    this.#hall = hall;
    this.#session = session;
    this.#facilitator = facilitator;
    this.#signaling = signaling;
    this.#list = new GuestList(session);
    this.#removals = new RemovalLog(session);
    this.#policyBucket = createTokenBucket(policyRate, session.clock.now());
  }

  /** Loads the stored lists and polls until the session's clock is closed. Call it before the session begins. */
  async begin(): Promise<void> {
    this.#signaling.on((event) => this.#onSignaling(event));
    this.#session.listen((event) => {
      if (event.type === 'roomConfig') this.#onRoomConfig();
      if (event.type === 'link' && event.status.state === 'up') this.#list.update();
    });
    await this.#list.load();
    await this.#removals.load();
    this.#schedulePoll();
  }

  /** Calls `changed` when the list of people who wait for approval changes. Returns a function that unsubscribes. */
  onChange(changed: () => void): () => void {
    this.#listeners.add(changed);
    return () => this.#listeners.delete(changed);
  }

  /** The guests on the list who are not removed, earliest first. */
  get guests(): readonly ListedGuest[] {
    const { moderation, facilitators } = this.#session;
    const { removed } = moderation.rules;
    return this.#list.all.filter(({ id }) => !removed.has(id) && !facilitators.includes(id));
  }

  /** Those of {@link guests} who are at the server, have no seat, and have never made a link. */
  get unlinked(): readonly ListedGuest[] {
    const unlinked = new Set(this.#list.unlinked);
    return this.guests.filter((guest) => unlinked.has(guest));
  }

  /** The people who wait at the door according to the server, earliest first, without removed keys. */
  get waiting(): readonly DoorApplicant[] {
    return [...this.#waiting.values()].filter(({ id }) => !this.#removals.all.has(id as MemberId));
  }

  /** The number of removed identities that this tab knows of. */
  get removedCount(): number {
    return this.#removals.all.size;
  }

  /** Removed people with the names that they typed, as far as this tab knows them. No screen may list them. */
  get removed(): readonly NameRecord[] {
    const known = [...this.#waiting.values(), ...this.#list.all, ...this.#hall.guests];
    const names = new Map(known.map(({ id, name }) => [id, name]));
    return [...this.#removals.all].map((id) => ({ id, name: names.get(id) ?? '' }));
  }

  /** The keys of the last bulk removal that are still removed. */
  get lastRemoved(): readonly MemberId[] {
    return this.#removals.last;
  }

  setEntry(entry: Door['entry']): Promise<void> {
    return this.#change((door, listed) => withEntryMode(door, entry, listed));
  }

  /** Refuses all newcomers of a demo, unless a facilitator has invited them. */
  makePrivate(): Promise<void> {
    const listed = this.#listed();
    return this.#session.config.store.updateWithDoor(({ roomConfig, door }) =>
      roomConfig.seatsNewcomers ? {} : { door: withPrivacy(door, listed) },
    );
  }

  /** Approves guests who wait, or undoes removals. */
  admit(ids: readonly MemberId[]): Promise<void> {
    const present = this.#session.members.present().map(({ id }) => id);
    const seated = this.#session.run?.membership.members.filter((id) => ids.includes(id)) ?? [];
    return this.#change((door) => {
      // Avoid the `admitted` list under `allowListOnly`: a full list evicts entries, which would remove those people.
      if (!door.hall && !door.allowListOnly) return withMembersAdmitted(door, ids, present);
      const removed = door.removed.filter((id) => !ids.includes(id));
      const admitted = withGuestsAdmitted({ ...door, removed }, ids);
      return door.hall ? withHall(admitted, [...door.hall.members, ...seated]) : admitted;
    });
  }

  remove(id: MemberId): Promise<void> {
    return this.#change((door, listed) => withMembersRemoved(door, [id], listed), [id]);
  }

  /**
   * Removes the `chosen` people, all identities unknown to this tab, and all who reached the server but never made a
   * link. If entry was open, it now requires approval.
   */
  removeAll(chosen: readonly MemberId[]): Promise<void> {
    this.#list.update();
    // Spare the hall's guests: one who was just promoted to member has had no time to make a link.
    const inHall = new Set(this.#hall.guests.map(({ id }) => id));
    const sockets = this.unlinked.map(({ id }) => id).filter((id) => !inHall.has(id));
    const ids = [...new Set([...chosen, ...sockets])];
    const change = this.#prepare((door, listed) => withManyRemoved(door, ids, listed), ids);
    return this.#session.config.store.updateWithDoor(removalOfMany(change));
  }

  /** Returns a change that removes everybody except `ids`, for use as part of a larger order. */
  keepingOnly(ids: readonly MemberId[]): Order {
    const listed = this.#listed();
    const staying = ids.filter((id) => !this.#session.moderation.isRemoved(id));
    return removalOfMany((door) => withOthersRemoved(door, staying, listed));
  }

  /** Opens the hall. Whoever has a place in this epoch or the next stays a member; the others go there. */
  openHall(cause: HallCause): Promise<void> {
    const { run, roomConfig } = this.#session;
    const bots = new Set(roomConfig?.bots.map(({ id }) => id));
    const planned = roomConfig?.next?.draft.roster.map(({ id }) => id) ?? [];
    const seats = [...(run?.membership.members ?? []), ...planned];
    const seated = seats.filter((id) => !bots.has(id));
    return this.#session.config.store.updateWithDoor((now) => {
      if (now.door.hall && cause === 'overflow') return {};
      return {
        roomConfig: { ...now.roomConfig, isOverflowHall: cause === 'overflow' },
        door: withHall(now.door, now.door.hall?.members ?? seated),
      };
    });
  }

  /** The guests of the hall become members, as far as there are places. */
  closeHall(cause: HallCause): Promise<void> {
    return this.#session.config.store.updateWithDoor(({ roomConfig, door }) => {
      if (cause === 'overflow' && !roomConfig.isOverflowHall) return {};
      return { roomConfig: { ...roomConfig, isOverflowHall: false }, door: withHall(door, null) };
    });
  }

  /** Makes guests of the hall members, up to `promotedGuestsMax` in all. Does nothing while the hall is closed. */
  bringIn(ids: readonly MemberId[]): Promise<void> {
    return this.#changeMembers((members) => [...members, ...ids]);
  }

  /** Moves these members to the hall. Does nothing while the hall is closed. */
  sendToHall(ids: readonly MemberId[]): Promise<void> {
    return this.#changeMembers((members) => members.filter((id) => !ids.includes(id)));
  }

  #changeMembers(change: (members: readonly MemberId[]) => readonly MemberId[]): Promise<void> {
    return this.#change((door) => (door.hall ? withHall(door, change(door.hall.members)) : door));
  }

  #change(change: DoorChange, removing: readonly MemberId[] = []): Promise<void> {
    return this.#facilitator.changeDoor(this.#prepare(change, removing));
  }

  /** Binds `change` to the people who are here now, since the config store may repeat it later. */
  #prepare(change: DoorChange, removing: readonly MemberId[]): (door: Door) => Door {
    const listed = this.#listed();
    // A bulk removal keeps only guests that the screen listed, so that keys that joined since then do not survive it.
    const inHall = (removing.length > 1 ? this.#hall.listed : this.#hall.guests).map(
      ({ id }) => id,
    );
    const removedNow = new Set(removing);
    return (door) => {
      const changed = change(door, listed);
      if (hasAllowList(door)) return changed;
      // When an open door closes, the guests who are already in the hall stay admitted.
      const stay = inHall.filter((id) => !removedNow.has(id) && !door.removed.includes(id));
      return withGuestsAdmitted(changed, stay);
    };
  }

  /** The guests who stay admitted when the door is locked: all except sockets to which no link could be made. */
  #listed(): readonly MemberId[] {
    this.#list.update();
    const { members } = this.#session;
    const failed = this.unlinked.filter(({ id }) => !members.get(id)?.present);
    return this.guests.filter((guest) => !failed.includes(guest)).map(({ id }) => id);
  }

  #onRoomConfig(): void {
    if (this.#session.isFacilitator) this.#removals.update(this.#hall.guests.map(({ id }) => id));
    this.#sendPolicy();
  }

  /**
   * Under `allowListOnly`, admits the newcomers at an open door. Only the founder does this: a deputy who joined later
   * would mistake removed keys for newcomers.
   */
  #admitNewcomers(): void {
    const { door, id, founder } = this.#session;
    if (door.entry !== 'open' || !door.allowListOnly || id !== founder) return;
    const newcomers = this.waiting.map((guest) => guest.id as MemberId);
    if (newcomers.length > 0) void this.admit(newcomers);
  }

  #onSignaling(event: SignalingEvent): void {
    if (event.type === 'state') {
      this.#lastSent = { terms: '', linked: '' };
      this.#waiting.clear();
    } else if (event.type === 'waiting') {
      for (const id of event.left) this.#waiting.delete(id);
      const { hallGuestsMax, waitingPerRoomMax } = signalingLimits;
      const waitingMax = this.#session.door.hall ? hallGuestsMax : waitingPerRoomMax;
      for (const guest of event.came) {
        const fits = this.#waiting.size < waitingMax;
        if (fits) this.#waiting.set(guest.id, guest);
      }
    } else return;
    for (const changed of this.#listeners) changed();
  }

  #schedulePoll(): void {
    this.#session.clock.setTimeout(() => {
      this.#list.update();
      this.#admitNewcomers();
      this.#sendPolicy();
      this.#reportLinked();
      this.#schedulePoll();
    }, pollMs);
  }

  #sendPolicy(): void {
    const { policy, isFacilitator, clock } = this.#session;
    if (!policy || !isFacilitator || !this.#signaling.connected) return;
    const terms = termsOf(policy);
    if (terms === this.#lastSent.terms || !spendTokens(this.#policyBucket, policyRate, clock.now()))
      return;
    this.#lastSent.terms = terms;
    this.#signaling.sendPolicy(policy);
  }

  #reportLinked(): void {
    if (!this.#session.isFacilitator || !this.#signaling.connected) return;
    const linked = this.guests.filter(({ hasLinked }) => hasLinked).map(({ id }) => id);
    const guests = packShortIds(
      this.#hall.guests.flatMap(({ id, hasSpoken }) => (hasSpoken ? id : [])),
    );
    const text = [...linked, guests].join();
    if (text === this.#lastSent.linked) return;
    this.#lastSent.linked = text;
    this.#signaling.reportLinked(linked.slice(0, policyLimits.admittedMax), guests);
  }
}
