/** A lie as the ring draws it: who was told what, who compared, and whether there is a proof. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';

/** One of the things that a liar said about one subject. */
export interface LieVersion {
  /** `lunch = rice`, `no command`, `a vote for nothing real`. */
  readonly text: string;
  /** Whether `text` is a command or a value, which is never translated. */
  readonly isVerbatim: boolean;
  /** The replicas that got it, as far as this screen knows. One replica may get several versions. */
  readonly to: readonly ReplicaId[];
}

export interface DrawnLie {
  /** Stays the same while this lie is drawn, also when its proof arrives. */
  readonly id: string;
  readonly liar: ReplicaId;
  /** `slot 7`; empty if the lie is about no one place. */
  readonly about: string;
  /** What the liar sent, in the plural: `proposals`, `votes`, `messages`. */
  readonly what: string;
  /** At least one. */
  readonly versions: readonly LieVersion[];
  /** Whether the liar's signature is on each version. */
  readonly isSigned: boolean;
  /** Whether this screen has verified a proof. Until then, only the liar's own screen knows of the lie. */
  readonly isProven: boolean;
  /** Who saw both versions: two replicas that exchanged theirs, or one that got both. Empty while this is not known. */
  readonly comparisons: readonly (readonly [ReplicaId] | readonly [ReplicaId, ReplicaId])[];
}
