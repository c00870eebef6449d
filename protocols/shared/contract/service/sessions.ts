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
import { type Rights, type QuotaId, commonQuota } from './rights.ts';
import { textBytesOf } from './quota-bytes.ts';
import { NumberTable } from '#protocols/shared/kit/collections/number-table.ts';

/** The result of a request, and the log index at which it executed. A retry gets the same outcome. */
export interface RequestOutcome {
  readonly index: number;
  readonly result: Result;
}

const sessionSchema = v.strictTuple([
  clientIdSchema,
  // A client may use the highest number. Once its result is evicted, the bound lies beyond it.
  v.union([integerSchema, v.literal(limits.integerMax + 1)]),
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
  readonly owner: MemberRecord;
  /** Every result below this number is dropped: the client has acknowledged it, or it was evicted to make room. */
  forgottenBelow: number;
  readonly results: NumberTable<RequestOutcome>;
}

/** The part of the table that belongs to one member. */
interface MemberRecord {
  readonly member: MemberId;
  /** The member's quota, cached from `Rights`. Without the cache, the lookups take 5% of Raft's time. */
  quota: QuotaId;
  /** The member's open sessions by ascending id, so the oldest comes first. */
  readonly sessions: Session[];
  /** The member's newest closed session. Neither it nor any older session can be reopened. */
  lastClosedSession: ClientId | null;
  resultBytes: number;
}

/** Bytes that one kept result costs in addition to its value: its numbers and its slot in a table. */
const resultOverheadBytes = 64;
/** The bytes that an error costs in addition to its name. */
const errorOverheadBytes = 12;

/** Measures how much of one resource a member uses. */
type UsageMetric = (owner: MemberRecord) => number;

const resultBytesOf: UsageMetric = ({ resultBytes }) => resultBytes;
/** Counts the sessions of a member that may be evicted: all but its newest. */
const olderSessionCount: UsageMetric = ({ sessions }) => Math.max(0, sessions.length - 1);
const commonQuotaOnly =
  (usage: UsageMetric): UsageMetric =>
  (owner) =>
    owner.quota === commonQuota ? usage(owner) : 0;

const forgottenOutcome: RequestOutcome = {
  index: 0,
  result: { ok: false, error: 'forgotten', value: null },
};

export class Sessions {
  readonly #sessions = new Map<ClientId, Session>();
  readonly #memberRecords = new Map<MemberId, MemberRecord>();
  readonly #rights: Pick<Rights, 'quotaOf'>;
  #resultBytes = 0;
  /** The part of `#resultBytes` that is charged to the common quota. */
  #commonResultBytes = 0;

  constructor(rights: Pick<Rights, 'quotaOf'>) {
    this.#rights = rights;
  }

  /** The number of members that have had a session. */
  get memberCount(): number {
    return this.#memberRecords.size;
  }

  get clients(): ClientId[] {
    return [...this.#sessions.keys()];
  }

  quotaOf(client: ClientId): QuotaId {
    return this.#sessions.get(client)?.owner.quota ?? this.#rights.quotaOf(ownerOf(client));
  }

  /** Called when the grant of `member` has changed. A member without a grant keeps only what fits the common quota. */
  updateQuota(member: MemberId): void {
    const owner = this.#memberRecords.get(member);
    if (!owner) return;
    owner.quota = this.#rights.quotaOf(member);
    this.#commonResultBytes = this.#totalUsage(commonQuotaOnly(resultBytesOf));
    if (owner.quota !== commonQuota) return;
    this.#trimCommonSessions();
    this.#trimCommonResults(null);
  }

  outcomeOf(client: ClientId, seq: number): RequestOutcome | null {
    const session = this.#sessions.get(client);
    if (session) {
      return session.results.get(seq) ?? (seq < session.forgottenBelow ? forgottenOutcome : null);
    }
    const closed = this.#memberRecords.get(ownerOf(client))?.lastClosedSession ?? null;
    return closed !== null && client <= closed ? forgottenOutcome : null;
  }

  /** The session of `client`, opened if necessary; `null` if the table admits no further key without a grant. */
  open(client: ClientId): Session | null {
    const known = this.#sessions.get(client);
    if (known) return known;
    if (!this.#canAdmitMember(ownerOf(client))) return null;
    if (this.quotaOf(client) === commonQuota) this.#trimCommonSessions();
    if (this.#sessions.size >= limits.clientSessionsMax) {
      const heaviest = this.#heaviestUser(olderSessionCount);
      if (!heaviest) return null;
      this.#closeOldest(heaviest);
    }
    return this.#addSession(client, 1);
  }

  /** Drops the results below `seq`. An untrusted `seq` may be huge, so it scans the kept results if they are fewer. */
  forgetBelow(session: Session, seq: number): void {
    const { results, forgottenBelow } = session;
    if (seq - forgottenBelow <= results.size) {
      for (let old = forgottenBelow; old < seq; old++) this.#forgetResult(session, old);
    } else {
      for (const old of results.keys()) if (old < seq) this.#forgetResult(session, old);
    }
    session.forgottenBelow = Math.max(forgottenBelow, seq);
  }

  /**
   * Makes room for one more result of `session`, and returns `null`. If only the session's own results could be evicted,
   * it returns the error. The client's next acknowledgement then makes room, or a grant does.
   */
  makeRoom(session: Session): 'too-many-in-flight' | 'too-many-clients' | null {
    if (session.results.size >= limits.resultsPerClientMax) return 'too-many-in-flight';
    if (session.owner.quota === commonQuota && !this.#trimCommonResults(session)) {
      return 'too-many-clients';
    }
    while (this.#resultBytes >= limits.resultBytesMax) {
      if (!this.#evictOldestResult(resultBytesOf, session)) return 'too-many-in-flight';
    }
    return null;
  }

  recordOutcome(session: Session, seq: number, outcome: RequestOutcome): void {
    session.results.set(seq, outcome);
    this.#addBytes(session.owner, outcomeBytes(outcome));
  }

  /** The client table for a checkpoint. It is sorted, so that equal tables serialise to the same text. */
  snapshot(): SessionTable {
    const sessions = [...this.#sessions.values()].sort(byClientId);
    const closed = [...this.#memberRecords.values()].flatMap(
      (owner) => owner.lastClosedSession ?? [],
    );
    return {
      sessions: sessions.map(({ client, forgottenBelow, results }) => [
        client,
        forgottenBelow,
        results.entries().map(([seq, { index, result }]) => [seq, index, result]),
      ]),
      closed: closed.sort(),
    };
  }

  /** Loads the client table from a checkpoint. The rights must be restored first. */
  restore({ sessions, closed }: SessionTable): void {
    this.#sessions.clear();
    this.#memberRecords.clear();
    this.#resultBytes = 0;
    this.#commonResultBytes = 0;
    for (const client of closed) this.#memberRecordOf(client).lastClosedSession = client;
    for (const [client, forgottenBelow, results] of sessions) {
      const session = this.#addSession(client, forgottenBelow);
      for (const [seq, index, result] of results)
        this.recordOutcome(session, seq, { index, result });
    }
  }

  #addSession(client: ClientId, forgottenBelow: number): Session {
    const owner = this.#memberRecordOf(client);
    const session = { client, owner, forgottenBelow, results: new NumberTable<RequestOutcome>() };
    this.#sessions.set(client, session);
    const older = owner.sessions.findLastIndex((other) => other.client < client);
    owner.sessions.splice(older + 1, 0, session);
    return session;
  }

  #memberRecordOf(client: ClientId): MemberRecord {
    const member = ownerOf(client);
    const known = this.#memberRecords.get(member);
    if (known) return known;
    const quota = this.#rights.quotaOf(member);
    const owner: MemberRecord = {
      member,
      quota,
      sessions: [],
      lastClosedSession: null,
      resultBytes: 0,
    };
    this.#memberRecords.set(member, owner);
    return owner;
  }

  #closeOldest(owner: MemberRecord): void {
    const oldest = owner.sessions.shift();
    if (!oldest) return;
    this.forgetBelow(oldest, Infinity);
    this.#sessions.delete(oldest.client);
    if (owner.lastClosedSession === null || owner.lastClosedSession < oldest.client)
      owner.lastClosedSession = oldest.client;
  }

  /** Closes old sessions of the common quota until it has room for one more. */
  #trimCommonSessions(): void {
    const usage = commonQuotaOnly(olderSessionCount);
    for (
      let count = this.#totalUsage(usage);
      count >= limits.commonQuota.olderSessionsMax;
      count--
    ) {
      this.#closeOldest(this.#heaviestUser(usage) as MemberRecord);
    }
  }

  /** Evicts results of the common quota, but none of `exempt`. Returns whether there is room for one more. */
  #trimCommonResults(exempt: Session | null): boolean {
    while (this.#commonResultBytes >= limits.commonQuota.resultBytesMax) {
      if (!this.#evictOldestResult(commonQuotaOnly(resultBytesOf), exempt)) return false;
    }
    return true;
  }

  /** Drops the oldest result of the member that holds the most, unless it is of `exempt`. Returns whether it did. */
  #evictOldestResult(usage: UsageMetric, exempt: Session | null): boolean {
    const oldest = this.#heaviestUser(usage)?.sessions.find(({ results }) => results.size > 0);
    if (!oldest || oldest === exempt) return false;
    this.forgetBelow(oldest, Math.min(...oldest.results.keys()) + 1);
    return true;
  }

  #totalUsage(usage: UsageMetric): number {
    return [...this.#memberRecords.values()].reduce((sum, owner) => sum + usage(owner), 0);
  }

  #canAdmitMember(member: MemberId): boolean {
    if (this.#memberRecords.has(member) || this.#rights.quotaOf(member) !== commonQuota)
      return true;
    const others = [...this.#memberRecords.values()].filter(({ quota }) => quota === commonQuota);
    return others.length < limits.commonQuota.membersMax;
  }

  /**
   * The member with the highest usage within the quota with the highest usage; `null` if nothing is used. Ties go to the
   * lowest id, because the order of members differs by replica.
   */
  #heaviestUser(usage: UsageMetric): MemberRecord | null {
    const owners = [...this.#memberRecords.values()].filter((owner) => usage(owner) > 0);
    const commonUsage = this.#totalUsage(commonQuotaOnly(usage));
    const quotaUsage = (owner: MemberRecord): number =>
      owner.quota === commonQuota ? commonUsage : usage(owner);
    let heaviest: MemberRecord | null = null;
    for (const owner of owners) {
      const difference: number = heaviest
        ? quotaUsage(owner) - quotaUsage(heaviest) || usage(owner) - usage(heaviest)
        : 1;
      if (
        difference > 0 ||
        (difference === 0 && heaviest !== null && owner.member < heaviest.member)
      )
        heaviest = owner;
    }
    return heaviest;
  }

  #forgetResult({ owner, results }: Session, seq: number): void {
    const outcome = results.get(seq);
    if (!outcome) return;
    this.#addBytes(owner, -outcomeBytes(outcome));
    results.delete(seq);
  }

  #addBytes(owner: MemberRecord, bytes: number): void {
    owner.resultBytes += bytes;
    this.#resultBytes += bytes;
    if (owner.quota === commonQuota) this.#commonResultBytes += bytes;
  }
}

function byClientId(a: Pick<Session, 'client'>, b: Pick<Session, 'client'>): number {
  return a.client < b.client ? -1 : 1;
}

function outcomeBytes({ result }: RequestOutcome): number {
  const errorBytes = result.ok ? 0 : errorOverheadBytes + result.error.length;
  return resultOverheadBytes + errorBytes + textBytesOf(result.value ?? '');
}
