/**
 * A facilitator's list of the hall's guests. It is built from the server's announcements, from the guests' messages,
 * and from a copy on disk.
 */
import * as v from 'valibot';
import { hexToBytes } from '@noble/hashes/utils.js';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import { policyLimits } from '#signaling/rules/signed-policy.ts';
import { signalingLimits, type PresentMember } from '#signaling/rules/messages.ts';
import { createTokenBucket, spendTokens, type TokenBucket } from '#signaling/rules/token-bucket.ts';
import type { GroupAssignment } from './group-messages.ts';
import type { PairingAnswer } from './pairing-request.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import type { OwnAudienceVotes } from './content.ts';
import type { HallStore } from './connection.ts';
import type { RollCallReceipt } from './roll-call.ts';
import { isGuestHello, type GuestCipher } from './sealed-frames.ts';
import { guestMessageRules, guestMutedMs, guestRefusalRate } from './message-table.ts';

/** One guest of the hall. */
export interface HallPerson {
  readonly id: MemberId;
  /** The name that the person typed. Screens show the room's `nameOf` instead. */
  readonly name: string;
  /** When this tab first learned of the guest, in ms since 1970. */
  readonly since: number;
  readonly isPresent: boolean;
  /** Whether the guest has ever authenticated to this tab. Connecting to the server is not enough. */
  readonly hasSpoken: boolean;
  /** Whether this guest is a screen that only watches. */
  readonly isWatching: boolean;
  /** When the guest raised its hand for a seat, in ms since 1970; `null` if the hand is down. */
  readonly handSince: number | null;
  /** Whether the guest failed to connect when it was last called to a seat. */
  readonly hasMissedCall: boolean;
  /** Whether the guest was muted in the last few minutes for sending too much. */
  readonly isFlooding: boolean;
}

export type NamedGuest = Pick<HallPerson, 'id' | 'name' | 'isPresent'>;

const storedSchema = v.array(
  v.strictTuple([replicaIdSchema, v.string(), integerSchema, v.nullable(integerSchema)]),
);

/** How long a muted guest stays marked as flooding, in ms, so that a busy facilitator still sees the mark. */
const floodingMs = 300_000;
/** The list is saved at most this often, so that a thousand arrivals cause only a few disk writes. */
const storeEveryMs = 2_000;
/** Throttles the guest list on screen, which draws slowly: each full 100 guests add this many ms between updates. */
const listMsPerHundred = 250;
/** The most received frames that are queued per guest: enough for a `status`, a `write` and another `status`. */
const inboxMax = 3;

/** The host's state for one guest, with cipher and rate limits. It is kept per key, so reconnecting resets no limit. */
export class GuestSession {
  person: HallPerson;
  /** The number of admitted guests who arrived earlier. It is updated with {@link GuestRegistry.listed}. */
  place = 0;
  /** Whether the guest is in {@link GuestRegistry.listed} yet. Until then, the room has no name for it. */
  isListed = false;
  /** Received frames that wait for the host's work budget, oldest first. */
  readonly inbox: Uint8Array[] = [];
  /** Whether the host must send an `update`, or the newest state, when it next serves this guest. */
  isUpdateDue = false;
  isStateDue = false;
  /** The guest's public key; `null` until the server has announced the guest to this page. */
  publicKey: Uint8Array | null = null;
  secret: Promise<Uint8Array | null> | null = null;
  /** The cipher of the channel to this guest; `null` before the handshake. */
  seal: GuestCipher | null = null;
  /** Whether the guest has completed the handshake by sending a status encrypted with `seal`. */
  isWelcomed = false;
  votes: OwnAudienceVotes | null = null;
  receipt: RollCallReceipt | null = null;
  assignment: GroupAssignment | null = null;
  /** The id of the raised hand in the guest's last status, and the id of the last hand that this tab lowered. */
  hand: number | null = null;
  loweredHand: number | null = null;
  /** The answer to a pairing request, to be sent with the guest's next update. */
  pairing: PairingAnswer | null = null;
  /** The display name that the host last sent to this guest. */
  sentName = '';
  /** When the host last scheduled a resend of the state to this guest alone, by the host's clock. */
  repeatedAt = -Infinity;
  mutedUntil = -Infinity;
  readonly #buckets: Partial<Record<keyof typeof guestMessageRules | 'refusals', TokenBucket>> = {};

  constructor(id: MemberId, name: string, since: number) {
    const unknown = { hasSpoken: false, isWatching: false, handSince: null, isFlooding: false };
    this.person = { id, name, since, isPresent: false, hasMissedCall: false, ...unknown };
  }

  get hasWork(): boolean {
    return this.inbox.length > 0 || this.isUpdateDue || this.isStateDue;
  }

  /**
   * Queues `frame`. It replaces the last queued frame if that is an outdated `hello`, or if the inbox is full: a newer
   * status supersedes an older one.
   */
  receive(frame: Uint8Array): void {
    const last = this.inbox.at(-1);
    if (last && (this.inbox.length >= inboxMax || isGuestHello(last))) this.inbox.pop();
    this.inbox.push(frame);
  }

  /** Whether a message is within the size and rate limits of its type. If so, it uses up a token. */
  allows(type: keyof typeof guestMessageRules, bytes: number, now: number): boolean {
    const { kB, rate } = guestMessageRules[type];
    return (
      bytes <= kB * 1_000 &&
      spendTokens((this.#buckets[type] ??= createTokenBucket(rate, now)), rate, now)
    );
  }

  /** Counts a frame that was dropped, and mutes the guest after too many. */
  refuse(now: number): void {
    const refusals = (this.#buckets.refusals ??= createTokenBucket(guestRefusalRate, now));
    if (!spendTokens(refusals, guestRefusalRate, now)) this.mutedUntil = now + guestMutedMs;
  }
}

export interface GuestRegistryOptions {
  readonly clock: Pick<Clock, 'now' | 'wallClock'>;
  readonly store: HallStore;
  readonly code: string;
  /** Whether this tab receives guests' messages. If not, it cannot authenticate guests, so it keeps them all. */
  readonly hearsGuests: () => boolean;
  readonly isAdmitted: (id: MemberId) => boolean;
  /** When a former member came into the room, in ms since 1970; `null` for anybody else. */
  readonly memberSince: (id: MemberId) => number | null;
}

export class GuestRegistry {
  readonly #options: GuestRegistryOptions;
  /** All known guests, in order of arrival. */
  #all = new Map<MemberId, GuestSession>();
  #people: readonly HallPerson[] | null = [];
  #listed: readonly HallPerson[] = [];
  #named: readonly HallPerson[] = [];
  #hasPresenceChanged = false;
  #listedAt = -Infinity;
  #present = 0;
  #stored: { people: readonly HallPerson[]; at: number } = { people: [], at: -Infinity };

  constructor(options: GuestRegistryOptions) {
    this.#options = options;
  }

  /** All known guests. Returns the same array until a guest changes. */
  get people(): readonly HallPerson[] {
    return (this.#people ??= Array.from(this.#all.values(), ({ person }) => person));
  }

  /** A throttled copy of {@link people} for screens. In a full hall it is up to five seconds old. */
  get listed(): readonly HallPerson[] {
    this.#listIfDue();
    return this.#listed;
  }

  /** The people of {@link listed}. It stays the same array until somebody comes or goes. */
  get named(): readonly NamedGuest[] {
    this.#listIfDue();
    return this.#named;
  }

  get(id: MemberId): GuestSession | undefined {
    return this.#all.get(id);
  }

  all(): Iterable<GuestSession> {
    return this.#all.values();
  }

  /** Adds a guest that the server announced. Returns `null` if its key does not match its id, or the hall is full. */
  add({ id, name, publicKey }: PresentMember): GuestSession | null {
    const key = hexToBytes(publicKey);
    const member = memberIdOf(key);
    const known = this.#all.get(member);
    const fits = known?.person.isPresent || this.#present < signalingLimits.hallGuestsMax;
    if (member !== id || !fits) return null;
    const guest = known ?? this.#insert(member, name);
    guest.publicKey = key;
    this.update(guest, { isPresent: true });
    if (this.#all.size > policyLimits.admittedGuestsMax) this.#forgetOne();
    return guest;
  }

  /** Marks a guest as absent. A guest that never authenticated is deleted, unless it is marked as flooding. */
  leave(id: MemberId): void {
    const guest = this.#all.get(id);
    if (!guest?.person.isPresent) return;
    this.update(guest, { isPresent: false });
    // Drop the group assignment. It could become stale, because the guest may get a newer one as a member.
    guest.assignment = null;
    if (!this.#mayBePerson(guest.person) && !guest.person.isFlooding) this.#all.delete(id);
  }

  update(guest: GuestSession, changes: Partial<HallPerson>): void {
    const before = guest.person;
    if (
      Object.entries(changes).every(([name, value]) => before[name as keyof HallPerson] === value)
    )
      return;
    guest.person = { ...before, ...changes };
    this.#present += Number(guest.person.isPresent) - Number(before.isPresent);
    if (guest.person.isPresent !== before.isPresent) this.#hasPresenceChanged = true;
    this.#people = null;
  }

  /**
   * Restores the guests from before a reload, as absent. A locked room admits only known guests, and results need their
   * names.
   */
  async load(): Promise<void> {
    const stored = v.safeParse(storedSchema, (await this.#options.store.get(this.#key)).value);
    for (const [id, name, since, handSince] of stored.success ? stored.output : []) {
      const guest = this.#all.get(id) ?? new GuestSession(id, name, since);
      this.#all.set(id, guest);
      this.update(guest, { since, handSince, hasSpoken: true });
    }
    // Sort again: while the list loaded, the server may have announced guests in the order of their last connections.
    this.#sortByArrival();
    this.#hasPresenceChanged = true;
    this.#list();
  }

  /** Updates each guest's `isFlooding`, and saves the list. Call it several times a second. */
  tick(): void {
    const now = this.#options.clock.now();
    for (const guest of this.#all.values()) {
      const isFlooding = now < guest.mutedUntil + floodingMs;
      if (isFlooding !== guest.person.isFlooding) this.update(guest, { isFlooding });
    }
    const { people } = this;
    const isStored = people === this.#stored.people || people.length === 0;
    if (isStored || now - this.#stored.at < storeEveryMs) return;
    this.#stored = { people, at: now };
    const rows = people
      .filter((person) => this.#mayBePerson(person))
      .map(({ id, name, since, handSince }) => [id, name, since, handSince]);
    void this.#options.store.put(this.#key, rows);
  }

  /** Adds a new guest. A former member keeps its original arrival time, and so stays ahead of later arrivals. */
  #insert(id: MemberId, name: string): GuestSession {
    const since = this.#options.memberSince(id);
    const guest = new GuestSession(id, name, since ?? this.#options.clock.wallClock());
    guest.place = this.#all.size;
    this.#all.set(id, guest);
    if (since !== null) this.#sortByArrival();
    return guest;
  }

  #sortByArrival(): void {
    this.#all = new Map([...this.#all].sort(([, a], [, b]) => a.person.since - b.person.since));
    this.#people = null;
  }

  #listIfDue(): void {
    if (this.#people === this.#listed) return;
    const pauseMs = Math.floor(this.#all.size / 100) * listMsPerHundred;
    if (this.#options.clock.now() - this.#listedAt >= pauseMs) this.#list();
  }

  #list(): void {
    this.#listed = this.people;
    this.#listedAt = this.#options.clock.now();
    if (this.#hasPresenceChanged) this.#named = this.#listed;
    this.#hasPresenceChanged = false;
    let place = 0;
    for (const guest of this.#all.values()) {
      guest.place = place;
      guest.isListed = true;
      if (this.#options.isAdmitted(guest.person.id)) place++;
    }
  }

  get #key(): string {
    return `hall/${this.#options.code}`;
  }

  #mayBePerson({ hasSpoken }: HallPerson): boolean {
    return hasSpoken || !this.#options.hearsGuests();
  }

  /** Evicts one absent guest: a removed one if possible, else the newest. Thus Sybil identities go first. */
  #forgetOne(): void {
    const absent = this.people.filter(({ isPresent }) => !isPresent);
    const last = absent.findLast(({ id }) => !this.#options.isAdmitted(id)) ?? absent.at(-1);
    if (last) this.#all.delete(last.id);
    this.#people = null;
  }
}
