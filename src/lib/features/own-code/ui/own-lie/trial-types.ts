/** The input and the result of a trial of a lie, as plain data. The page and the worker both know these. */
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { FileFailure } from '#protocols/shared/contract/sandbox.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import type { LieComparison } from '#runtime/lie/comparison.ts';
import type { StageHistory } from '#ui/cluster/time/stage-history.ts';

/** The cluster in which a lie is tried. */
export interface LieTrialCluster {
  readonly protocol: ProtocolName;
  readonly switches: readonly string[];
  /** The replicas' names, in the order of the roster. In most protocols, the first replica is the initial leader. */
  readonly names: readonly string[];
  /** The replicas that run the lie, from 1. */
  readonly liars: readonly number[];
  /** How long the run lasts. */
  readonly ticks: Ticks;
}

export interface LieTrialInput extends LieTrialCluster {
  readonly source: string;
}

/** The honest messages of one type in one step, with the messages that the lie sent instead. */
export interface LieMessageSample extends LieComparison {
  /** The number of the lying replica, from 1. */
  readonly from: number;
  /** The simulated time of this sample, or `null` if the sample comes from a live room. */
  readonly at: Ticks | null;
}

export interface MessageTypeSamples {
  readonly type: string;
  /** The number of messages of this type that the lie changed, counted once for each receiver. */
  readonly changed: number;
  /** The first messages that the lie changed or, if it changed none, the first unchanged ones. */
  readonly samples: readonly LieMessageSample[];
}

/** Something that happened in the run, in a sentence. */
export interface LieEvent {
  readonly at: Ticks;
  readonly text: string;
}

/** A proposal that at least one honest replica has voted for. */
export interface AcceptedProposal {
  /** The position that the proposal is for, such as `slot 3 in view 0`. An honest leader proposes once for each. */
  readonly place: string;
  /** Whether only the lie made this proposal, and the liar's honest core did not. */
  readonly isFalse: boolean;
  /** Whether honest replicas have sent or forwarded a quorum of votes for this proposal. */
  readonly isCertified: boolean;
  /** Whether a lie has put a command into this proposal that an honest replica had already executed. */
  readonly hasOldCommand: boolean;
}

export interface LieOutcome {
  readonly failure: FileFailure | null;
  /** Why the run has ended early; empty if it has not. */
  readonly problem: string;
  /**
   * The number of honest messages that the lie saw. `changed` counts those that it altered, dropped or added to. Both
   * count once for each receiver.
   */
  readonly seen: number;
  readonly changed: number;
  /** The number of distinct statements that a liar signed for its lie, and that its honest core never produced. */
  readonly falseStatements: number;
  /** The proposals that an honest replica has voted for. Empty if the protocol signs no votes. */
  readonly accepted: readonly AcceptedProposal[];
  /** The number of already executed commands that honest replicas committed again from a false proposal. */
  readonly replayed: number;
  /** The number of envelopes that their receivers rejected, for example because of an invalid signature. */
  readonly refused: number;
  /** The most commands that one honest replica has executed, or instances that it has decided. */
  readonly decided: number;
  /** The value of `decided` in the same run without the lie. */
  readonly decidedHonestly: number;
  /** The replica that leads at the end, from 1; `null` if none does. */
  readonly leader: number | null;
  readonly convictions: readonly LieEvent[];
  /** The first moment at which two honest replicas held certificates for conflicting decisions, or `null`. */
  readonly fork: LieEvent | null;
  /** A violation that one of the simulator's checkers has found, or `null`. */
  readonly violation: LieEvent | null;
}

export interface LieTrialTrace {
  readonly outcome: LieOutcome;
  readonly messages: readonly MessageTypeSamples[];
  readonly run: StageHistory;
}
