/**
 * The client table (Raft dissertation §6.3): which requests of a client executed, and their results. No member may fill
 * it at the others' expense: when space runs out, the quota (`rights.ts`) that uses the most loses its oldest entry. A
 * quota that uses less than an equal part therefore never loses anything. The common quota is small even while there is
 * space, because every checkpoint contains the table.
 *
 * A member never leaves the table within an epoch, so none of its requests executes twice. Instead, the table admits only
 * a limited number of keys without a grant. It depends only on the executed requests, so it is equal on all replicas.
 */
import * as v from 'valibot';
import { clientIdSchema, integerSchema, resultSchema, type Result } from './client.ts';
import { ownerOf, type ClientId, type MemberId } from '../ids.ts';
import { limits } from '../limits.ts';
import { type Rights, type Share, strangers } from './rights.ts';
import { textBytesOf } from './share-bytes.ts';
import { NumberTable } from '#protocols/shared/kit/collections/number-table.ts';

/** The result of a request, and the log index at which it executed. A retry gets the same outcome. */
export interface RequestOutcome {
  readonly index: number;
  readonly result: Result;
}

const sessionSchema = v.strictTuple([
  clientIdSchema,
  integerSchema,
  v.pipe(
    v.array(v.strictTuple([integerSchema, integerSchema, resultSchema])),
    v.maxLength(limits.resultsPerClientMax),
  ),
]);

export const sessionTableSchema = v.strictObject({
  /** Per client: its id, the number below which results are forgotten, and the kept ones (number, index, result). */
  sessions: v.pipe(v.array(sessionSchema), v.maxLength(limits.clientSessionsMax)),
  /** Per member, its youngest closed session: neither this one nor an older one opens again. */
  closed: v.pipe(v.array(clientIdSchema), v.maxLength(limits.clientSessionsMax)),
});
type SessionTable = v.InferOutput<typeof sessionTableSchema>;

interface Session {
  readonly client: ClientId;
  readonly owner: Owner;
  /** Every result below this number is dropped: the client has acknowledged it, or it was evicted to make room. */
  forgottenBelow: number;
  readonly results: NumberTable<RequestOutcome>;
}

/** The part of the table that belongs to one member. */
interface Owner {
  readonly member: MemberId;
  /** Cached from `Rights`: each request needs it several times, and the lookups cost a twentieth of Raft's time. */
  share: Share;
  /** By ascending id, so the oldest comes first. */
  readonly sessions: Session[];
  /** The youngest closed session: it and older ones never open again. */
  closed: ClientId | null;
  resultBytes: number;
}

/** Bytes that one kept result costs in addition to its value: its numbers and its slot in a table. */
const resultFrameBytes = 64;
/** The bytes that an error costs in addition to its name. */
const errorFrameBytes = 12;

/** Measures how much of one resource a member uses. */
type Measure = (owner: Owner) => number;

const resultBytesOf: Measure = ({ resultBytes }) => resultBytes;
/** A member's newest session is never closed. */
const olderSessionsOf: Measure = ({ sessions }) => Math.max(0, sessions.length - 1);
const ifStranger =
  (held: Measure): Measure =>
  (owner) =>
    owner.share === strangers ? held(owner) : 0;

const forgotten: RequestOutcome = {
  index: 0,
  result: { ok: false, error: 'forgotten', value: null },
};

export class Sessions {
  readonly #sessions = new Map<ClientId, Session>();
  readonly #owners = new Map<MemberId, Owner>();
  readonly #rights: Pick<Rights, 'shareOf'>;
  #resultBytes = 0;
  /** The part of `#resultBytes` that is charged to the common quota. */
  #resultBytesOfStrangers = 0;

  constructor(rights: Pick<Rights, 'shareOf'>) {
    this.#rights = rights;
  }

  /** The number of members that have had a session. */
  get members(): number {
    return this.#owners.size;
  }

  get clients(): ClientId[] {
    return [...this.#sessions.keys()];
  }

  shareOf(client: ClientId): Share {
    return this.#sessions.get(client)?.owner.share ?? this.#rights.shareOf(ownerOf(client));
  }

  /** The grant of `member` has changed. Without one, it keeps only what fits the common quota. */
  updateShare(member: MemberId): void {
    const owner = this.#owners.get(member);
    if (!owner) return;
    owner.share = this.#rights.shareOf(member);
    this.#resultBytesOfStrangers = this.#sum(ifStranger(resultBytesOf));
    if (owner.share !== strangers) return;
    this.#trimSessionsOfStrangers();
    this.#trimResultsOfStrangers(null);
  }

  outcomeOf(client: ClientId, seq: number): RequestOutcome | null {
    const session = this.#sessions.get(client);
    if (session) {
      return session.results.get(seq) ?? (seq < session.forgottenBelow ? forgotten : null);
    }
    const closed = this.#owners.get(ownerOf(client))?.closed ?? null;
    return closed !== null && client <= closed ? forgotten : null;
  }

  /** The session of `client`, opened if necessary; `null` if the table admits no further key without a grant. */
  open(client: ClientId): Session | null {
    const known = this.#sessions.get(client);
    if (known) return known;
    if (!this.#hasPlaceFor(ownerOf(client))) return null;
    if (this.shareOf(client) === strangers) this.#trimSessionsOfStrangers();
    if (this.#sessions.size >= limits.clientSessionsMax) {
      const most = this.#most(olderSessionsOf);
      if (!most) return null;
      this.#closeOldest(most);
    }
    return this.#add(client, 1);
  }

  /** Scans the forgotten or the kept results, whichever are fewer: `seq` comes from outside and may leap ahead. */
  forgetBelow(session: Session, seq: number): void {
    const { results, forgottenBelow } = session;
    if (seq - forgottenBelow <= results.size) {
      for (let old = forgottenBelow; old < seq; old++) this.#forget(session, old);
    } else {
      for (const old of results.keys()) if (old < seq) this.#forget(session, old);
    }
    session.forgottenBelow = Math.max(forgottenBelow, seq);
  }

  /**
   * Makes room for one more result of `session`, and returns `null`. If only the session's own results could be evicted,
   * it returns the error. The client's next acknowledgement then makes room, or a grant does.
   */
  makeRoom(session: Session): 'too-many-in-flight' | 'too-many-clients' | null {
    if (session.results.size >= limits.resultsPerClientMax) return 'too-many-in-flight';
    if (session.owner.share === strangers && !this.#trimResultsOfStrangers(session)) {
      return 'too-many-clients';
    }
    while (this.#resultBytes >= limits.resultBytesMax) {
      if (!this.#dropResult(resultBytesOf, session)) return 'too-many-in-flight';
    }
    return null;
  }

  keep(session: Session, seq: number, outcome: RequestOutcome): void {
    session.results.set(seq, outcome);
    this.#count(session.owner, bytesOf(outcome));
  }

  /** Sorted, so that equal tables serialise to equal texts. */
  snapshot(): SessionTable {
    const sessions = [...this.#sessions.values()].sort(byName);
    const closed = [...this.#owners.values()].flatMap((owner) => owner.closed ?? []);
    return {
      sessions: sessions.map(({ client, forgottenBelow, results }) => [
        client,
        forgottenBelow,
        results.entries().map(([seq, { index, result }]) => [seq, index, result]),
      ]),
      closed: closed.sort(),
    };
  }

  /** The rights must be restored first. */
  restore({ sessions, closed }: SessionTable): void {
    this.#sessions.clear();
    this.#owners.clear();
    this.#resultBytes = 0;
    this.#resultBytesOfStrangers = 0;
    for (const client of closed) this.#ownerOf(client).closed = client;
    for (const [client, forgottenBelow, results] of sessions) {
      const session = this.#add(client, forgottenBelow);
      for (const [seq, index, result] of results) this.keep(session, seq, { index, result });
    }
  }

  #add(client: ClientId, forgottenBelow: number): Session {
    const owner = this.#ownerOf(client);
    const session = { client, owner, forgottenBelow, results: new NumberTable<RequestOutcome>() };
    this.#sessions.set(client, session);
    const older = owner.sessions.findLastIndex((other) => other.client < client);
    owner.sessions.splice(older + 1, 0, session);
    return session;
  }

  #ownerOf(client: ClientId): Owner {
    const member = ownerOf(client);
    const known = this.#owners.get(member);
    if (known) return known;
    const share = this.#rights.shareOf(member);
    const owner: Owner = { member, share, sessions: [], closed: null, resultBytes: 0 };
    this.#owners.set(member, owner);
    return owner;
  }

  #closeOldest(owner: Owner): void {
    const oldest = owner.sessions.shift();
    if (!oldest) return;
    this.forgetBelow(oldest, Infinity);
    this.#sessions.delete(oldest.client);
    if (owner.closed === null || owner.closed < oldest.client) owner.closed = oldest.client;
  }

  /** Closes old sessions of the common quota until it has room for one more. */
  #trimSessionsOfStrangers(): void {
    const held = ifStranger(olderSessionsOf);
    for (let count = this.#sum(held); count >= limits.strangers.olderSessionsMax; count--) {
      this.#closeOldest(this.#most(held) as Owner);
    }
  }

  /** Evicts results of the common quota, but none of `exempt`. Returns whether there is room for one more. */
  #trimResultsOfStrangers(spared: Session | null): boolean {
    while (this.#resultBytesOfStrangers >= limits.strangers.resultBytesMax) {
      if (!this.#dropResult(ifStranger(resultBytesOf), spared)) return false;
    }
    return true;
  }

  /** Drops the oldest result of the member that holds the most, unless it is of `spared`. Returns whether it did. */
  #dropResult(held: Measure, spared: Session | null): boolean {
    const oldest = this.#most(held)?.sessions.find(({ results }) => results.size > 0);
    if (!oldest || oldest === spared) return false;
    this.forgetBelow(oldest, Math.min(...oldest.results.keys()) + 1);
    return true;
  }

  #sum(held: Measure): number {
    return [...this.#owners.values()].reduce((sum, owner) => sum + held(owner), 0);
  }

  #hasPlaceFor(member: MemberId): boolean {
    if (this.#owners.has(member) || this.#rights.shareOf(member) !== strangers) return true;
    const others = [...this.#owners.values()].filter(({ share }) => share === strangers);
    return others.length < limits.strangers.membersMax;
  }

  /**
   * The member with the highest usage within the quota with the highest usage; `null` if nothing is used. Ties go to the
   * lowest id, because the order of members differs by replica.
   */
  #most(held: Measure): Owner | null {
    const owners = [...this.#owners.values()].filter((owner) => held(owner) > 0);
    const ofStrangers = this.#sum(ifStranger(held));
    const ofShare = (owner: Owner): number =>
      owner.share === strangers ? ofStrangers : held(owner);
    let most: Owner | null = null;
    for (const owner of owners) {
      const more: number = most ? ofShare(owner) - ofShare(most) || held(owner) - held(most) : 1;
      if (more > 0 || (more === 0 && most !== null && owner.member < most.member)) most = owner;
    }
    return most;
  }

  #forget({ owner, results }: Session, seq: number): void {
    const outcome = results.get(seq);
    if (!outcome) return;
    this.#count(owner, -bytesOf(outcome));
    results.delete(seq);
  }

  #count(owner: Owner, bytes: number): void {
    owner.resultBytes += bytes;
    this.#resultBytes += bytes;
    if (owner.share === strangers) this.#resultBytesOfStrangers += bytes;
  }
}

function byName(a: Pick<Session, 'client'>, b: Pick<Session, 'client'>): number {
  return a.client < b.client ? -1 : 1;
}

function bytesOf({ result }: RequestOutcome): number {
  const errorBytes = result.ok ? 0 : errorFrameBytes + result.error.length;
  return resultFrameBytes + errorBytes + textBytesOf(result.value ?? '');
}
