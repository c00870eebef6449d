/** How the lies common to all protocols change the messages of one protocol. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';

export interface Mutator<M> {
  /**
   * Changed versions of a message, each in the liar's own name (ByzzFuzz). For example, the view or term is one higher
   * or lower, or a value comes from another replica.
   */
  mutations(message: M, received: readonly M[], self: ReplicaId): readonly M[];
  /** The message with a view or term so large that no honest replica reaches it. */
  withHugeView(message: M, self: ReplicaId): M;
  /** The message in the name of `signer`, with an invalid signature; `null` if only the link identifies the sender. */
  forge(message: M, signer: ReplicaId): M | null;
  /** The message with a corrupted chunk of state; `null` if it carries none. */
  corruptState(message: M): M | null;
}

// For protocols whose messages carry a signed `statement`. A liar can sign anything in its own name, and nothing in
// another's.

/** A well-formed signature that is valid under no key. */
export const invalidSignature = 'f'.repeat(128);

/** Whether `self` signs the statement in `message`. It cannot change statements of others. */
export function isOwnStatement(message: object, self: ReplicaId): boolean {
  return 'statement' in message && (message.statement as Signed).signer === self;
}

/** The message in the name of `signer`, with an invalid signature: {@link Mutator.forge} for signed statements. */
export function forge<M extends object>(message: M, signer: ReplicaId): M | null {
  if (!('statement' in message)) return null;
  const statement = { ...(message.statement as Signed), signer, signature: invalidSignature };
  return { ...message, statement };
}
