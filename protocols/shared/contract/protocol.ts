/** The interface of a protocol: everything that the host, the room and the simulator need from it. */
import type { GenericSchema } from 'valibot';
import type { Codec } from '#protocols/shared/kit/encoding/binary.ts';
import type { MessageCountSpec } from './display/counts.ts';
import type { ClientMessage, ReadMode } from './service/client.ts';
import type { TestHarness } from '#protocols/shared/checking/harness.ts';
import type { EventTable, LeaderRequest, RequestProgress } from './display/events.ts';
import type { Guide } from './display/guide.ts';
import type { Accountability } from '#protocols/shared/kit/evidence/evidence.ts';
import type { Service } from './service/service.ts';
import type { MemberId, ReplicaId } from './ids.ts';
import type { InstanceSpec } from './instances.ts';
import type { Outage } from './display/outage.ts';
import type { OperatorRequest, Replica, Ticks } from './replica.ts';
import type { MessageSummary, ReplicaSummary } from './display/summary.ts';
import type { Switch } from './switches.ts';
import type { Terms } from './display/terms.ts';
import type { TimerNames, Timing, TimingModel } from './timing.ts';

/** What a new replica is created with. */
export interface ReplicaContext {
  readonly self: ReplicaId;
  /** The voters at the start of the epoch, in the order of the roster. A newcomer is not among them. */
  readonly voters: readonly ReplicaId[];
  readonly timing: Timing;
  /** The state machine with its client table, already loaded with the epoch's initial state. */
  readonly service: Service;
  /** The names of the epoch's active switches; absent: none. */
  readonly switches?: readonly string[];
}

/** A slot that a replica executed: a batch in PBFT, a block in HotStuff. */
export interface ExecutedSlot {
  /** The sequence number in PBFT, the height of the block in HotStuff. */
  readonly n: number;
  /** The digest of what was executed; `null` if the state after the slot was fetched as a whole. */
  readonly digest: string | null;
  /** A digest over all digests up to this one, in order: 64 hex digits. */
  readonly history: string;
}

/**
 * Whether a message can still affect a replica in its present state. Equal votes of different signers count together,
 * and no more of them need to be verified than a quorum requires.
 *
 * - `needed`: it can, whatever else has arrived
 * - `settled`: everything it could affect is already decided permanently
 */
export type MessageRelevance = 'needed' | 'settled' | CountedVote;

/** The message is a vote, and only needed for counting. */
export interface CountedVote {
  /** The same text for all votes that count together. */
  readonly tallyKey: string;
  /** How many more votes are needed, in addition to those in the state. */
  readonly votesNeeded: number;
}

export interface ProtocolVariant {
  /** The title of the protocol family that this variant belongs to. */
  readonly familyTitle: string;
  /** The title of this form, such as `Chained`. */
  readonly title: string;
  /** A text that explains how this form differs from the protocol's other forms. */
  readonly description: string;
}

/** All that a room and its screens need to know of a protocol. Unlike a {@link Protocol}, it cannot create replicas. */
export interface ProtocolOutline<M, S, N> {
  /** The name in the registry, also used in signed bytes: lowercase letters and digits. */
  readonly name: string;
  /** Its folder in `protocols`. If it is built in, `protocol.ts` there exports it with its core: see `load.ts`. */
  readonly folder: string;
  /** The displayed name: `Raft`. */
  readonly title: string;
  /** The protocol's idea in a few words, for its card: `Two votes and a lock`. */
  readonly tagline: string;
  /** One sentence that says when to choose this protocol. */
  readonly whenToChoose: string;
  /** Set if the protocol has several forms: people choose the protocol first, then the form. */
  readonly variant?: ProtocolVariant;
  readonly terms: Terms;
  /** Set if the protocol decides single values. It then has neither clients nor a log. */
  readonly instances?: InstanceSpec;
  /**
   * Set if the protocol serves clients without a log. Clients timestamp their requests, replicas `take` writes in any
   * order, and answers need not be linearizable.
   */
  readonly isUnordered?: true;
  /** For such a protocol: the acknowledged writes that a replica knows to be lost, by their clients' numbers. */
  lostWritesIn?(summary: ReplicaSummary): readonly { writer: MemberId | null; seq: number }[];
  /** The protocol's assumptions about delays and clocks; `partially synchronous` by default. */
  readonly timing?: TimingModel;
  /**
   * The timers that wait for other replicas. A slow room may run them longer than the core asks, so safety must never
   * need one to expire in time, as it needs a lease to. Absent: none.
   */
  readonly timeouts?: TimerNames;
  /** The timer that starts the first election. A room lets it expire early on one seat. Absent: none is needed. */
  readonly electionTimer?: string;
  /**
   * Version of the rules and the message format, part of the genesis. A core also continues the epochs of earlier
   * versions, from their disks, and judges their statements.
   */
  readonly version: number;
  readonly message: GenericSchema<unknown, M>;
  /** The binary format of the protocol's frequent messages. Others travel as JSON; without a codec all do. */
  readonly codec?: Codec<M>;
  /** How many messages a decision takes, in theory and as measured; without it screens count nothing. */
  readonly messageCounts?: MessageCountSpec<M>;
  /** The schema of the messages that clients send to replicas. */
  readonly clientMessage: GenericSchema<unknown, ClientMessage>;
  /** The events that its replicas report to screens. */
  readonly events: EventTable<N>;
  /** Whether a note of the replica `from` continues or ends an operator's request. Omit it if leaders accept none. */
  requestProgressOf?(note: N, from: ReplicaId, request: LeaderRequest): RequestProgress | null;
  /** Whether its replicas and clients sign their messages; if so, the host signs and verifies all of them. */
  readonly signed: boolean;
  /** The rules that prove a replica faulty from its signed statements; `null` if nothing is signed. */
  readonly accountability: Accountability | null;
  /** The fewest voters with all switches off; see `votersMinOf`. */
  readonly votersMin: number;
  readonly votersMax: number;
  /**
   * The largest measured class of cheap phones that all get an answer within 10 s if they write at once:
   * `lab -- bench venue --situations burst`. A room warns of more seats. Absent: no such limit is known.
   */
  readonly phonesMax?: number;
  /** How many of `n` voters are needed to make progress when the switches `enabled` are on. */
  quorum(n: number, enabled?: readonly string[]): number;
  /**
   * For rotating leaders: the longest time that timeouts delay a command during `outage`, which may be 0. Absent: a
   * failed leader is replaced within the longest election timeout.
   */
  outageDelayTicks?(outage: Outage): Ticks;
  /** How many replicas lead, in the order of the roster, until a single write is committed; `null` if that varies. */
  readonly turnsPerWrite?: (switches: readonly string[]) => number | null;
  /** How many neighbours in the roster must take part, because a commit needs their turns in a row. Absent: 1. */
  readonly leadersInARow?: (switches: readonly string[]) => number;
  /**
   * For protocols whose latency under load is random even without faults: a time that few commands exceed. Absent: a
   * command takes a fixed number of messages.
   */
  tailLatencyTicks?(timing: Timing): Ticks;
  /** Optimisations and other options that an epoch may turn on. */
  readonly switches: readonly Switch[];
  /** Whether its replicas add aggregate signature shares when the switches `enabled` are on; absent: they never do. */
  usesAggregates?(enabled: readonly string[]): boolean;
  /** Whether its replicas need threshold keys (`kit/signatures/threshold.ts`). The tab that starts an epoch deals them. */
  readonly needsDealer?: true;
  /** How many matching replies of distinct replicas a client waits for when the switches `enabled` are on. */
  repliesNeeded(n: number, enabled: readonly string[]): number;
  /** Set if backups suspect a leader only over requests that they hold. A client without a reply then broadcasts. */
  readonly backupsWatchRequests?: true;
  /** Set if a replica that has left a view casts no vote until a later one begins, even if the others stay (P13). */
  readonly neverRejoinsView?: true;
  /** The read modes that bypass the log when the switches `enabled` are on. */
  readModes(enabled: readonly string[]): readonly ReadMode[];
  /** The operations that a person can ask of its replicas. */
  readonly operations: readonly OperatorRequest['type'][];
  /** The schema of `detail` in replica summaries: the data for the protocol's own picture, if it has one. */
  readonly detail?: GenericSchema;
  summarize(state: Readonly<S>): ReplicaSummary;
  summarizeMessage(message: M): MessageSummary;
}

/** Whether its replicas execute commands in one order, each at an index. */
export const hasLog = ({
  instances,
  isUnordered,
}: Pick<ProtocolOutline<unknown, unknown, unknown>, 'instances' | 'isUnordered'>): boolean =>
  !instances && !isUnordered;

/** The outline of a protocol whose core is our own code. */
export interface BuiltInOutline<M, S, N> extends ProtocolOutline<M, S, N> {
  /** Loads the text of the protocol's page. Only that page calls this. */
  guide(): Promise<Guide>;
  /** Loads the protocol's core, checkers, planted bugs and lies. Simulations and Byzantine replicas need them. */
  harness(): Promise<TestHarness<M, S, N>>;
}

/** What the host of a running core may ask about its state. */
export interface StateQueries<M, S> {
  /**
   * How `message` can affect `state` if its signatures are valid. If it cannot, a host need not verify a single
   * statement sent by its own signer. Without this method the host verifies everything.
   */
  relevanceOf?(state: Readonly<S>, message: M): MessageRelevance;
  /** For protocols with forensics: the newest slots above `n` that the replica executed, in order. */
  executedAbove?(state: Readonly<S>, n: number): readonly ExecutedSlot[];
}

/** A built-in protocol with its core. Any thread may run it. */
export interface Protocol<M, S, N> extends BuiltInOutline<M, S, N>, StateQueries<M, S> {
  create(context: ReplicaContext): Replica<M, S, N>;
}
