/**
 * Controls the door from a facilitator's tab: the list of guests, who waits, and who is admitted. It also sends the
 * signaling server each policy that changes the door or the deputies, and reports who has made a link.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import {
  authorityLimits,
  packIds,
  type Door,
  type SignedOrder,
} from '#signaling/rules/authority.ts';
import { signalingLimits, type Applicant } from '#signaling/rules/messages.ts';
import { createBucket, rates, spendTokens, type Bucket } from '#signaling/rules/rate.ts';
import type { HallHost } from '#runtime/hall/host.ts';
import {
  withAdmitted,
  withEntry,
  withGuestsAdmitted,
  withHall,
  withRemoved,
} from '../config/door.ts';
import type { Facilitator } from '../config/facilitator.ts';
import type { RoomSession } from '../session.ts';
import { GuestList, type ListedGuest } from './guest-list.ts';
import type { SignalingClient, SignalingEvent } from './signaling-client.ts';

export type DoorLine = Pick<SignalingClient, 'connected' | 'on' | 'carry' | 'reportLinked'>;

/** How often the list and the server are brought up to date, in ms. */
const lookMs = 1_000;
/** Below the server's limit, so that it drops no policy. Of policies that come faster, only the newest is sent. */
const carryRate = {
  burst: rates.entriesPerSocket.burst - 4,
  perSecond: rates.entriesPerSocket.perSecond * 0.8,
};

/** The part of a policy that matters to the server. */
const termsOf = ({ delegation, door }: SignedOrder): string =>
  JSON.stringify([delegation.edition, door]);

export class DoorKeeper {
  readonly #session: RoomSession;
  readonly #facilitator: Facilitator;
  readonly #line: DoorLine;
  readonly #hall: Pick<HallHost, 'guests'>;
  readonly #list: GuestList;
  readonly #waiting = new Map<string, Applicant>();
  readonly #carries: Bucket;
  /** What was last sent to the server over this connection. */
  #told = { terms: '', linked: '' };
  #lastRemoved: readonly MemberId[] = [];
  readonly #listeners = new Set<() => void>();

  constructor(
    session: RoomSession,
    facilitator: Facilitator,
    line: DoorLine,
    hall: Pick<HallHost, 'guests'>,
  ) {
    this.#hall = hall;
    this.#session = session;
    this.#facilitator = facilitator;
    this.#line = line;
    this.#list = new GuestList(session);
    this.#carries = createBucket(carryRate, session.options.clock.now());
  }

  /** Before the session begins. Runs until the session's clock is closed. */
  async begin(): Promise<void> {
    this.#line.on((event) => this.#hear(event));
    this.#session.listen((news) => {
      if (news.type === 'roomConfig') this.#carry();
      if (news.type === 'link' && news.status.state === 'up') this.#list.update();
    });
    await this.#list.load();
    this.#lookLater();
  }

  /** Calls `changed` when somebody begins or ceases to wait. Returns a function that stops this. */
  onChange(changed: () => void): () => void {
    this.#listeners.add(changed);
    return () => this.#listeners.delete(changed);
  }

  /** The guests that a lock would admit, earliest first. */
  get guests(): readonly ListedGuest[] {
    const { door, facilitators } = this.#session;
    const others = new Set([...door.removed, ...facilitators]);
    return this.#list.all.filter(({ id }) => !others.has(id));
  }

  /** As the server says, earliest first. */
  get waiting(): readonly Applicant[] {
    return [...this.#waiting.values()];
  }

  /** Those whom {@link removeAll} removed last, and who are still removed. */
  get lastRemoved(): readonly MemberId[] {
    return this.#lastRemoved.filter((id) => this.#session.door.removed.includes(id));
  }

  setEntry(entry: Door['entry']): Promise<void> {
    return this.#change((door, listed) => withEntry(door, entry, listed));
  }

  /** Approves guests who wait, or undoes removals. */
  admit(ids: readonly MemberId[]): Promise<void> {
    const present = this.#session.members.present().map(({ id }) => id);
    return this.#change((door) => {
      if (!door.hall) return withAdmitted(door, ids, present);
      const removed = door.removed.filter((id) => !ids.includes(id));
      return withGuestsAdmitted({ ...door, removed }, ids);
    });
  }

  remove(id: MemberId): Promise<void> {
    return this.#change((door, listed) => withRemoved(door, [id], listed), [id]);
  }

  /** Removes many at once. An open door changes to approval, or their script would be back within seconds. */
  removeAll(ids: readonly MemberId[]): Promise<void> {
    this.#lastRemoved = ids;
    return this.#change((door, listed) => {
      const closed = door.entry === 'open' ? withEntry(door, 'approval', listed) : door;
      return withRemoved(closed, ids, listed);
    }, ids);
  }

  /** Opens the hall. Whoever has a place in this epoch, the next or a group stays a member; the others go there. */
  openHall(): Promise<void> {
    const { run, roomConfig } = this.#session;
    const bots = new Set(roomConfig?.bots.map(({ id }) => id));
    const drawn = roomConfig?.split?.groups.flatMap(({ members }) => members.map(({ id }) => id));
    const planned = roomConfig?.next?.draft.roster.map(({ id }) => id) ?? [];
    const seats = [...(run?.membership.members ?? []), ...planned];
    const seated = (drawn ?? seats).filter((id) => !bots.has(id));
    return this.#change((door) => (door.hall ? door : withHall(door, seated)));
  }

  /** The guests of the hall become members, as far as there are places. */
  closeHall(): Promise<void> {
    return this.#change((door) => withHall(door, null));
  }

  /** Makes guests of the hall members, up to `broughtMax` in all. Does nothing while the hall is closed. */
  bringIn(ids: readonly MemberId[]): Promise<void> {
    return this.#changeMembers((members) => [...members, ...ids]);
  }

  /** Does nothing while the hall is closed. */
  sendToHall(ids: readonly MemberId[]): Promise<void> {
    return this.#changeMembers((members) => members.filter((id) => !ids.includes(id)));
  }

  #changeMembers(change: (members: readonly MemberId[]) => readonly MemberId[]): Promise<void> {
    return this.#change((door) => (door.hall ? withHall(door, change(door.hall.members)) : door));
  }

  #change(
    change: (door: Door, listed: readonly MemberId[]) => Door,
    removing: readonly MemberId[] = [],
  ): Promise<void> {
    this.#list.update();
    const listed = this.guests.map(({ id }) => id);
    const inHall = this.#hall.guests.map(({ id }) => id);
    const removedNow = new Set(removing);
    return this.#facilitator.changeDoor((door) => {
      const changed = change(door, listed);
      if (door.entry !== 'open') return changed;
      // An open door that closes admits the hall too.
      const stay = inHall.filter((id) => !removedNow.has(id) && !door.removed.includes(id));
      return withGuestsAdmitted(changed, stay);
    });
  }

  #hear(event: SignalingEvent): void {
    if (event.type === 'state') {
      this.#told = { terms: '', linked: '' };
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

  #lookLater(): void {
    this.#session.options.clock.setTimeout(() => {
      this.#list.update();
      this.#carry();
      this.#reportLinked();
      this.#lookLater();
    }, lookMs);
  }

  #carry(): void {
    const { order, isFacilitator, options } = this.#session;
    if (!order || !isFacilitator || !this.#line.connected) return;
    const terms = termsOf(order);
    if (terms === this.#told.terms || !spendTokens(this.#carries, carryRate, options.clock.now()))
      return;
    this.#told.terms = terms;
    this.#line.carry(order);
  }

  #reportLinked(): void {
    if (!this.#session.isFacilitator || !this.#line.connected) return;
    const linked = this.guests.filter(({ hasLinked }) => hasLinked).map(({ id }) => id);
    const guests = packIds(this.#hall.guests.flatMap(({ id, hasSpoken }) => (hasSpoken ? id : [])));
    const text = [...linked, guests].join();
    if (text === this.#told.linked) return;
    this.#told.linked = text;
    this.#line.reportLinked(linked.slice(0, authorityLimits.admittedMax), guests);
  }
}
