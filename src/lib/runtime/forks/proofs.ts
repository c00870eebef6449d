/** What a room has proved with signatures. */
import type { BatchSummary } from '#protocols/shared/contract/display/summary.ts';
import type { MemberId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { DecisionCertificate, ForkVerdict } from '#protocols/shared/kit/evidence/evidence.ts';

/** The decision in one ledger, with the votes for it. */
export interface ForkSide {
  readonly replica: ReplicaId;
  readonly votes: DecisionCertificate;
}

export interface ProvedFork {
  /** Where the ledgers conflict, in words, such as `slot 3`. */
  readonly what: string;
  readonly sides: readonly [ForkSide, ForkSide];
  readonly verdict: ForkVerdict;
}

/** The commands behind a digest that `signer` has signed. */
export interface ProvedProposal {
  readonly digest: string;
  readonly signer: MemberId;
  readonly batch: BatchSummary;
}
