/** The guests of a hall, as a facilitator's tab knows them: from the server, from their own word, and from its disk. */
import * as v from 'valibot';
import { hexToBytes } from '@noble/hashes/utils.js';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import { authorityLimits } from '#signaling/rules/authority.ts';
import { signalingLimits, type PresentMember } from '#signaling/rules/messages.ts';
import { createBucket, spendTokens, type Bucket } from '#signaling/rules/rate.ts';
import type { Clock } from '#runtime/tab/clock.ts';
import type { OwnVotes } from './content.ts';
import type { HallStore } from './line.ts';
import type { PairSeal } from './seal.ts';
import { guestRows, mutedMs, refusalRate } from './table.ts';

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
  /** Whether it has sent too much in the last minutes. */
  readonly isFlooding: boolean;
}

export type NamedGuest = Pick<HallPerson, 'id' | 'name' | 'isPresent'>;

const keptSchema = v.array(
  v.strictTuple([replicaIdSchema, v.string(), integerSchema, v.nullable(integerSchema)]),
);

/** A guest stays marked for this long after it was muted, in ms: the facilitator may be busy. */
const floodingMs = 300_000;
/** A thousand arrivals cause few writes. */
const storeEveryMs = 2_000;

/** A guest with its cipher and its rate limits. They belong to the key, so a new connection does not refill them. */
export class Visitor {
  person: HallPerson;
  /** `null` until the server has announced the guest to this page. */
  publicKey: Uint8Array | null = null;
  secret: Promise<Uint8Array | null> | null = null;
  /** `null` before the handshake. */
  seal: PairSeal | null = null;
  /** Whether it has sent something under `seal`. */
  isWelcomed = false;
  votes: OwnVotes | null = null;
  /** The `hand` of its last status, and the last one that this tab has lowered. */
  hand: number | null = null;
  loweredHand: number | null = null;
  /** The name that was last sent to it. */
  toldName = '';
  /** When it last got a state of its own, by the host's clock. */
  repeatedAt = -Infinity;
  mutedUntil = -Infinity;
  readonly #buckets: Partial<Record<keyof typeof guestRows | 'refusals', Bucket>> = {};

  constructor(id: MemberId, name: string, since: number) {
    const unknown = { hasSpoken: false, isWatching: false, handSince: null, isFlooding: false };
    this.person = { id, name, since, isPresent: false, ...unknown };
  }

  /** Whether a message of this type and size is within its rule. If so, it counts. */
  allows(type: keyof typeof guestRows, bytes: number, now: number): boolean {
    const { kB, rate } = guestRows[type];
    return (
      bytes <= kB * 1_000 &&
      spendTokens((this.#buckets[type] ??= createBucket(rate, now)), rate, now)
    );
  }

  /** Counts a frame that was dropped, and mutes the guest after too many. */
  refuse(now: number): void {
    const refusals = (this.#buckets.refusals ??= createBucket(refusalRate, now));
    if (!spendTokens(refusals, refusalRate, now)) this.mutedUntil = now + mutedMs;
  }
}

export interface VisitorsOptions {
  readonly clock: Pick<Clock, 'now' | 'wallClock'>;
  readonly store: HallStore;
  readonly code: string;
}

export class Visitors {
  readonly #options: VisitorsOptions;
  /** Earliest first. */
  readonly #all = new Map<MemberId, Visitor>();
  #people: readonly HallPerson[] | null = [];
  #named: readonly HallPerson[] | null = null;
  #present = 0;
  #stored: { people: readonly HallPerson[]; at: number } = { people: [], at: -Infinity };

  constructor(options: VisitorsOptions) {
    this.#options = options;
  }

  /** It stays the same array until somebody changes. */
  get people(): readonly HallPerson[] {
    return (this.#people ??= Array.from(this.#all.values(), ({ person }) => person));
  }

  /** The same people. It stays the same array until somebody comes or goes. */
  get named(): readonly NamedGuest[] {
    return (this.#named ??= this.people);
  }

  get(id: MemberId): Visitor | undefined {
    return this.#all.get(id);
  }

  all(): Iterable<Visitor> {
    return this.#all.values();
  }

  /** Notes a guest whom the server announces. `null` if its key is not that of its id, or the hall is full. */
  come({ id, name, publicKey }: PresentMember): Visitor | null {
    const key = hexToBytes(publicKey);
    const member = memberIdOf(key);
    const visitor =
      this.#all.get(member) ?? new Visitor(member, name, this.#options.clock.wallClock());
    const fits = visitor.person.isPresent || this.#present < signalingLimits.hallGuestsMax;
    if (member !== id || !fits) return null;
    this.#all.set(member, visitor);
    visitor.publicKey = key;
    this.update(visitor, { isPresent: true });
    if (this.#all.size > authorityLimits.admittedGuestsMax) this.#forgetOne();
    return visitor;
  }

  /** A socket that never spoke leaves no trace, unless it has sent too much. */
  leave(id: MemberId): void {
    const visitor = this.#all.get(id);
    if (!visitor?.person.isPresent) return;
    this.update(visitor, { isPresent: false });
    if (!visitor.person.hasSpoken && !visitor.person.isFlooding) this.#all.delete(id);
  }

  update(visitor: Visitor, news: Partial<HallPerson>): void {
    const before = visitor.person;
    if (Object.entries(news).every(([name, value]) => before[name as keyof HallPerson] === value))
      return;
    visitor.person = { ...before, ...news };
    this.#present += Number(visitor.person.isPresent) - Number(before.isPresent);
    if (visitor.person.isPresent !== before.isPresent) this.#named = null;
    this.#people = null;
  }

  /** Adds the guests of an earlier page, as absent: a lock admits only those on the list, and results need their names. */
  async load(): Promise<void> {
    const kept = v.safeParse(keptSchema, (await this.#options.store.get(this.#key)).value);
    for (const [id, name, since, handSince] of kept.success ? kept.output : []) {
      const visitor = this.#all.get(id) ?? new Visitor(id, name, since);
      this.#all.set(id, visitor);
      this.update(visitor, { since, handSince, hasSpoken: true });
    }
    this.#named = null;
  }

  /** Marks those who flood, and stores the list. To be called several times a second. */
  look(): void {
    const now = this.#options.clock.now();
    for (const visitor of this.#all.values()) {
      const isFlooding = now < visitor.mutedUntil + floodingMs;
      if (isFlooding !== visitor.person.isFlooding) this.update(visitor, { isFlooding });
    }
    const { people } = this;
    const isStored = people === this.#stored.people || people.length === 0;
    if (isStored || now - this.#stored.at < storeEveryMs) return;
    this.#stored = { people, at: now };
    const rows = people
      .filter(({ hasSpoken }) => hasSpoken)
      .map(({ id, name, since, handSince }) => [id, name, since, handSince]);
    void this.#options.store.put(this.#key, rows);
  }

  get #key(): string {
    return `hall/${this.#options.code}`;
  }

  /** If a script brings too many keys, its own go first. */
  #forgetOne(): void {
    const last = this.people.findLast(({ isPresent }) => !isPresent);
    if (last) this.#all.delete(last.id);
    this.#people = null;
  }
}
