/** The guests of a hall, as a facilitator's tab knows them: from the server, from their own word, and from its disk. */
import * as v from 'valibot';
import { hexToBytes } from '@noble/hashes/utils.js';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import { policyLimits } from '#signaling/rules/signed-policy.ts';
import { signalingLimits, type PresentMember } from '#signaling/rules/messages.ts';
import { createTokenBucket, spendTokens, type TokenBucket } from '#signaling/rules/token-bucket.ts';
import type { GroupAssignment } from '#runtime/groups/messages.ts';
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
  /** What the person typed. Screens show the room's `nameOf` instead. */
  readonly name: string;
  /** When this tab first learned of the guest, in ms since 1970. */
  readonly since: number;
  readonly isPresent: boolean;
  /** Whether it has ever proved its key to this tab. A bare socket at the server has not. */
  readonly hasSpoken: boolean;
  /** A screen that only watches. */
  readonly isWatching: boolean;
  /** When it raised its hand for a seat, in ms since 1970; `null`: the hand is down. */
  readonly handSince: number | null;
  /** Whether it made no link when it was last called to a seat. */
  readonly hasMissedCall: boolean;
  /** Whether it has sent too much in the last minutes. */
  readonly isFlooding: boolean;
}

export type NamedGuest = Pick<HallPerson, 'id' | 'name' | 'isPresent'>;

const storedSchema = v.array(
  v.strictTuple([replicaIdSchema, v.string(), integerSchema, v.nullable(integerSchema)]),
);

/** A guest stays marked for this long after it was muted, in ms: the facilitator may be busy. */
const floodingMs = 300_000;
/** A thousand arrivals cause few writes. */
const storeEveryMs = 2_000;
/** Screens get a new list at most this often, in ms for each full hundred of guests: drawing it takes time for each. */
const listMsPerHundred = 250;
/** Frames of one guest that wait unopened: a write between two statuses. */
const inboxMax = 3;

/** A guest with its cipher and its rate limits. They belong to the key, so a new connection does not refill them. */
export class GuestSession {
  person: HallPerson;
  /** How many guests came before it and are not removed, as of the last {@link GuestRegistry.listed}. */
  place = 0;
  /** Whether {@link GuestRegistry.listed} has it. Before that, the room has no name for it. */
  isListed = false;
  /** Its frames that wait for the budget, oldest first. */
  readonly inbox: Uint8Array[] = [];
  /** Whether its next turn sends it an `update`, and the newest state. */
  isUpdateDue = false;
  isStateDue = false;
  /** `null` until the server has announced the guest to this page. */
  publicKey: Uint8Array | null = null;
  secret: Promise<Uint8Array | null> | null = null;
  /** `null` before the handshake. */
  seal: GuestCipher | null = null;
  /** Whether it has sent something under `seal`. */
  isWelcomed = false;
  votes: OwnAudienceVotes | null = null;
  receipt: RollCallReceipt | null = null;
  assignment: GroupAssignment | null = null;
  /** The `hand` of its last status, and the last one that this tab has lowered. */
  hand: number | null = null;
  loweredHand: number | null = null;
  /** For its next update. */
  pairing: PairingAnswer | null = null;
  /** The name that was last sent to it. */
  sentName = '';
  /** When it last got a state of its own, by the host's clock. */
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

  /** The newest frame always stays, because a status says everything. A `hello` that the guest has given up goes. */
  receive(frame: Uint8Array): void {
    const last = this.inbox.at(-1);
    if (last && (this.inbox.length >= inboxMax || isGuestHello(last))) this.inbox.pop();
    this.inbox.push(frame);
  }

  /** Whether a message of this type and size is within its rule. If so, it counts. */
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
  /** Whether guests speak to this tab. Any other tab cannot tell a person from a bare socket, so it keeps both. */
  readonly hearsGuests: () => boolean;
  readonly isAdmitted: (id: MemberId) => boolean;
  /** When a former member came into the room, in ms since 1970; `null` for anybody else. */
  readonly memberSince: (id: MemberId) => number | null;
}

export class GuestRegistry {
  readonly #options: GuestRegistryOptions;
  /** Earliest first. */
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

  /** It stays the same array until somebody changes. */
  get people(): readonly HallPerson[] {
    return (this.#people ??= Array.from(this.#all.values(), ({ person }) => person));
  }

  /** The same for screens. In a full hall it is up to five seconds old, however often keys change or come and go. */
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

  /** Notes a guest whom the server announces. `null` if its key is not that of its id, or the hall is full. */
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

  /** A socket that never spoke leaves no trace, unless it has sent too much. */
  leave(id: MemberId): void {
    const guest = this.#all.get(id);
    if (!guest?.person.isPresent) return;
    this.update(guest, { isPresent: false });
    // It may get a newer one as a member.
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

  /** Adds the guests of an earlier page, as absent: a lock admits only those on the list, and results need their names. */
  async load(): Promise<void> {
    const stored = v.safeParse(storedSchema, (await this.#options.store.get(this.#key)).value);
    for (const [id, name, since, handSince] of stored.success ? stored.output : []) {
      const guest = this.#all.get(id) ?? new GuestSession(id, name, since);
      this.#all.set(id, guest);
      this.update(guest, { since, handSince, hasSpoken: true });
    }
    // The server may have announced guests meanwhile, in the order of their last connections.
    this.#sortByArrival();
    this.#hasPresenceChanged = true;
    this.#list();
  }

  /** Marks those who flood, and stores the list. To be called several times a second. */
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

  /** A member who moves to the hall stays ahead of the keys that came into the room later. */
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

  /** If a script brings too many keys, its own go first: those that are removed, and then the newest. */
  #forgetOne(): void {
    const absent = this.people.filter(({ isPresent }) => !isPresent);
    const last = absent.findLast(({ id }) => !this.#options.isAdmitted(id)) ?? absent.at(-1);
    if (last) this.#all.delete(last.id);
    this.#people = null;
  }
}
