/** The log layer's state in one replica, and the hooks that it needs from the protocol. */
import type {
  ClientQuery,
  ClientRequest,
  ReadMode,
  Refusal,
} from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import { RequestPool } from '#protocols/shared/kit/requests/request-pool.ts';
import type { LogNote } from './events.ts';
import { type Configuration, emptyLog, type Log, type LogEntry } from './log.ts';
import type { ProxyMessage, LeaderReadMode, ReadContext } from './messages.ts';
import type { LogRules } from './rules.ts';

/** A snapshot replaces all entries up to `lastIncludedIndex`, which are applied. It is immutable. */
export interface Snapshot {
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
  /** The configuration in force at `lastIncludedIndex` (R35). */
  readonly configuration: Configuration;
  /** The service with its client table, as JSON text: equal on all replicas that applied the same entries. */
  readonly data: string;
}

/** A request that waits for its answer at this replica. */
export interface OpenRequest extends Pick<ClientRequest, 'client' | 'seq'> {
  readonly request: ClientRequest;
  /** The request's size, from `unsignedWireBytes`. */
  readonly bytes: number;
  /** The replicas to which its client has sent it: this one, and at a leader those that forwarded it. Never empty. */
  contacts: readonly ReplicaId[];
}

/** A leader, and the term in which it leads. */
export interface LeaderOfTerm {
  readonly leader: ReplicaId;
  readonly term: number;
}

/** The requests that wait for their answers at this replica. Each is in one of the two pools. */
export interface OpenRequests {
  /** The requests that wait for a leader, or for their turn in fair queuing. */
  queued: RequestPool<OpenRequest>;
  /** Forwarded to the leader in `LogState.forwardedTo`, or appended to the log if this replica is that leader. */
  inFlight: RequestPool<OpenRequest>;
  /** The size of the requests in `inFlight`. */
  bytesInFlight: number;
}

/** A ReadIndex request that waits until the leader has confirmed that it still leads (R36). */
export interface PendingRead {
  readonly to: ReplicaId;
  readonly context: ReadContext;
  readonly read: LeaderReadMode;
  /** The commitIndex to return as the read index; `null` until the leader has committed an entry of its own term. */
  index: number | null;
  /** The heartbeat round when `index` was set. The leader replies once a quorum has confirmed a later round. */
  startRound: number;
}

/** A query that this replica received and will answer from its own state (R38). */
export interface WaitingQuery {
  readonly query: ClientQuery;
  /** The read mode by which the leader confirmed `readIndex`; until then, the mode that the client asked for. */
  servedMode: ReadMode;
  /** Whether the query still waits for a read index from the leader. */
  needsIndex: boolean;
  /** The number of its pending ReadIndex request; `null` if it has none. */
  requestId: number | null;
  /** The query is answered once this index is applied. */
  readIndex: number;
}

/** The role of a replica that orders requests. A protocol adds its own fields. */
export interface LeaderRole {
  readonly name: 'leader';
  /** How many rounds of heartbeats have begun in this term. Never falls. */
  round: number;
  /** Unanswered ReadIndex requests, oldest first; at most `limits.pendingReadsMax`. */
  readonly pendingReads: PendingRead[];
  /** The latest round begun for reads; 0 before the first. `readRound <= round`. */
  readRound: number;
}

export interface LogState {
  readonly self: ReplicaId;
  /** The replica's role. The log layer knows only two names: `leader` (a {@link LeaderRole}) and `stopped`. */
  role: { readonly name: string };
  /** Durable. The latest term, view, ballot or epoch; never decreases. */
  currentTerm: number;
  /** Durable. Holds every entry above `lastApplied`; no entry has a term above `currentTerm`. */
  readonly log: Log;
  /** Durable. The newest snapshot, own or received; `log.baseIndex <= snapshot.lastIncludedIndex <= lastApplied`. */
  snapshot: Snapshot | null;

  /** Highest index known to be committed; never decreases in one run. After a restart it begins at the snapshot. */
  commitIndex: number;
  /** Highest index executed; `lastApplied <= commitIndex`. */
  lastApplied: number;
  /** The leader of `currentTerm`, if known. A new term resets it, or stale hints could redirect a client in circles. */
  leaderId: ReplicaId | null;

  /** How often the replica was started, this time included. */
  incarnation: number;
  /** `leaderId` and `currentTerm` when the waiting requests and queries were last handed to a leader. */
  forwardedTo: LeaderOfTerm | null;
  readonly openRequests: OpenRequests;
  /** Waiting queries by client and number, oldest first; at most `limits.queriesWaitingMax`. */
  readonly queries: Map<string, WaitingQuery>;
  /** The number of read indices that this replica has requested since its start. */
  readIndexCount: number;
  /**
   * The old index of each request that was removed from the log, by client and number, oldest first; at most
   * `limits.removedRequestsMax`. Only for notes, which explain why a lost write comes back.
   */
  readonly truncatedRequests: Map<string, number>;
}

/** The callbacks that the log layer needs from a protocol. It calls them only while the replica leads. */
export interface LeaderHooks<C = LogCore, L = LeaderRole> {
  /** Why the leader accepts no requests for the moment. Absent or `null`: it accepts them. */
  reasonToWait?(leader: L): Refusal | null;
  /** Filters out the requests that are already in the log. Without this hook, every request gets an entry. */
  dropDuplicates?(core: C, leader: L, requests: readonly ClientRequest[]): readonly ClientRequest[];
  /** Adds `entries` at the end of the log, and replicates them. */
  appendAndReplicate(core: C, leader: L, entries: readonly LogEntry[]): void;
  /** Whether `commitIndex` covers all that earlier leaders committed. */
  mayGiveReadIndex(core: C, leader: L): boolean;
  /** Increments `leader.round`, and asks all followers to confirm it. */
  beginRound(core: C, leader: L): void;
  /** The latest round that a quorum has answered, the leader included. */
  confirmedRound(core: C, leader: L): number;
  /** Whether no other replica can lead now. Absent: the protocol has no leases. */
  holdsLease?(core: C, leader: L, confirmed: number): boolean;
}

/** The context that all handlers of one replica share. Each protocol narrows the types of its fields. */
export interface LogCore {
  readonly state: LogState;
  readonly context: ReplicaContext;
  readonly rules: LogRules;
  readonly leaderHooks: LeaderHooks;
  /** Effects of the event being handled, in order. */
  effects: { push(effect: Effect<ProxyMessage, LogNote>): unknown };
}

/**
 * Spread this and `initialLeaderRole` last. If an object literal begins with a spread, V8 gives each such object its own
 * shape, and all handlers become slower by a third or more.
 */
export function initialLogState({ self, voters }: ReplicaContext): Omit<LogState, 'role'> {
  return {
    self,
    currentTerm: 0,
    log: emptyLog({ voters, votersOld: [], learners: [] }),
    snapshot: null,
    commitIndex: 0,
    lastApplied: 0,
    leaderId: null,
    incarnation: 0,
    forwardedTo: null,
    openRequests: { queued: new RequestPool(), inFlight: new RequestPool(), bytesInFlight: 0 },
    queries: new Map(),
    readIndexCount: 0,
    truncatedRequests: new Map(),
  };
}

export function initialLeaderRole(): LeaderRole {
  return { name: 'leader', round: 0, pendingReads: [], readRound: 0 };
}

export function leaderRoleOf({ role }: LogState): LeaderRole | null {
  return role.name === 'leader' ? (role as LeaderRole) : null;
}

/** Sets `timer`, or sets it again. The host draws the delay. */
export function armTimer(
  { effects }: LogCore,
  timer: string,
  ticksMin: number,
  ticksMax = ticksMin,
): void {
  effects.push({ type: 'setTimer', timer, ticksMin, ticksMax });
}

/**
 * How long a new commit index may wait to be piggybacked on the next append. A client that has just been answered often
 * sends its next command within this time, which saves a message. Otherwise followers learn of the commit later.
 */
export const commitNoticeTicks = 2;

/** The timer that ends a period of the quota. A script's step `ring` can name it. */
export const quotaPeriodTimer = 'loans';
