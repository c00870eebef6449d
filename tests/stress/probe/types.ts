/**
 * The data that the probe in a page collects, and its interface for checks. The probe only observes the session's
 * events, the disk, and the messages that the replica's worker gives to the page. It never changes or delays them.
 */
import type { ReplicaMachineState } from '#runtime/tab/replica/replica-machine.ts';
import type { InspectedApp } from '../../setup/inspected-app.ts';

/** One log entry on the disk. `client` is `null` for a no-op. */
export interface ProbedLogEntry {
  readonly term: number;
  readonly client: string | null;
  readonly seq: number;
  readonly key: string;
  readonly value: string;
}

/** A vote: in a term, for a candidate. */
export type Vote = readonly [term: number, candidate: string];

/** An answered write. */
export interface AckedWrite {
  readonly key: string;
  readonly value: string;
  readonly index: number;
}

/** Everything one tab knows about its client and all incarnations of its replica. */
export interface TabEvidence {
  readonly replica: string;
  readonly submitted: number;
  readonly acks: readonly AckedWrite[];
  /** Errors of executed but refused writes. */
  readonly refusals: readonly string[];
  /** Applied value at each index, from the traces of all incarnations; `null` for a no-op. */
  readonly applied: readonly (readonly [index: number, value: string | null])[];
  /** Commit indices and the terms of their entries, from the traces. Each pair identifies a whole log prefix. */
  readonly positions: readonly (readonly [index: number, term: number])[];
  /** Contradictions between two moments or incarnations. */
  readonly contradictions: readonly string[];
  /** Terms that this replica led, from its traces and its messages as leader. */
  readonly led: readonly number[];
  /** Votes that left its worker: for others, and for itself as candidate. */
  readonly votesSent: readonly Vote[];
  /** Votes on its disk, in the order they were written. */
  readonly votesOnDisk: readonly Vote[];
  /** How often the disk was checked for acknowledged entries, and which were missing. */
  readonly promises: { readonly checked: number; readonly broken: readonly string[] };
  /** Its log on the disk, from index 1. */
  readonly log: readonly ProbedLogEntry[];
  readonly commitIndex: number;
  /** The store as its screen last showed it, and the total number of entries. */
  readonly store: readonly (readonly [key: string, value: string])[];
  readonly storeTotal: number;
  /** Descriptions of errors: a halt, a broken assumption, a refused frame. */
  readonly complaints: readonly string[];
}

/** The tab's current state. `role` and later fields are `null` or 0 until the current incarnation has reported. */
export interface TabStatus {
  readonly id: string;
  readonly condition: ReplicaMachineState['condition'];
  readonly role: 'follower' | 'candidate' | 'leader' | 'stopped' | null;
  readonly term: number;
  readonly leader: string | null;
  readonly commitIndex: number;
  readonly lastIndex: number;
  readonly submitted: number;
  readonly answered: number;
}

/** When another replica was first seen as leader of a term, in wall-clock time. */
export interface LeaderObservation {
  readonly term: number;
  readonly leader: string;
  readonly seenAt: number;
  /** When it became leader by its own trace; `null` if the batch does not have that step. */
  readonly ledAt: number | null;
}

export interface WriterOptions {
  /** Prefix of every key and value of this tab, so that they are unique in the room. */
  readonly tag: string;
  readonly inFlight: number;
  /** Mean pause in ms between an answer and the next write in its place, drawn from [0, 2 mean]. */
  readonly thinkMs: number;
  /** Number of keys, written in turn, because the size of the store is limited. */
  readonly keys: number;
}

export interface PageProbe {
  /** Starts to observe this tab's room. */
  attach(): void;
  status(): TabStatus;
  /** Crashes the replica. Returns the wall-clock time. */
  crash(): number;
  /** Reads the new journal records since the last call. */
  readJournal(): Promise<void>;
  write(options: WriterOptions): void;
  stopWriting(): void;
  /**
   * Waits for another leader with a term above `term`; earlier sightings count too. `null` after `ms`, or if this tab's
   * own replica leads.
   */
  leaderAbove(term: number, ms: number): Promise<LeaderObservation | null>;
  /** Collects all evidence. Reads the whole disk last. */
  evidence(): Promise<TabEvidence>;
}

/** The newest entry that a follower has acknowledged to a leader: the highest one in its last such term. */
export interface AckedEntry {
  readonly term: number;
  readonly index: number;
}

/** Data shared by the parts of the probe. */
export interface SharedProbeState {
  self: string;
  readonly contradictions: string[];
  readonly led: Set<number>;
  readonly votesSent: Map<string, Vote>;
  promised: AckedEntry;
  readonly complaints: string[];
}

/** The page's global object, as far as the probe uses it. */
export interface ProbedPage {
  readonly synod: InspectedApp;
  Worker: typeof Worker;
  readonly gathered: SharedProbeState;
  readonly journal: {
    read(): Promise<void>;
    readonly log: readonly ProbedLogEntry[];
    readonly votesOnDisk: readonly Vote[];
    readonly promises: TabEvidence['promises'];
  };
  readonly watch: {
    attach(): void;
    readonly fold: Pick<
      TabEvidence,
      'applied' | 'positions' | 'commitIndex' | 'store' | 'storeTotal'
    >;
    status(): Omit<TabStatus, 'submitted' | 'answered'>;
    leaderAbove: PageProbe['leaderAbove'];
  };
  readonly writer: {
    attach(): void;
    start(options: WriterOptions): void;
    /** One more write, between `start` and `stop`. Resolves to the wall-clock time of its answer. */
    once(): Promise<number>;
    stop(): void;
    readonly submitted: number;
    readonly acks: readonly AckedWrite[];
    readonly refusals: readonly string[];
  };
  readonly probe: PageProbe;
}
