/** Statements of HotStuff for tests of forensics, with signatures that a test's `hasValidSignature` accepts. */
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import type { Proposal, Timeout, Vote } from '#protocols/hotstuff/messages.ts';
import { signedBy, digest } from '../pbft/forensic-statements.ts';

/** A proposal on the block of the previous view, without timeouts; or on another, with timeouts naming `highView`. */
export const proposal = (
  view: number,
  name: string,
  justifyView = view - 1,
  highView = 0,
): Proposal => ({ kind: 'PROPOSAL', view, block: digest(name), justifyView, highView });

/** A vote for a block on the one of `justifyView`, which locks `lockView`: by default the two previous views. */
export const vote = (
  view: number,
  name: string,
  justifyView = Math.max(0, view - 1),
  lockView = Math.max(0, justifyView - 1),
): Vote => ({ kind: 'VOTE', phase: 'generic', view, block: digest(name), justifyView, lockView });

/** With phases: a vote for a block on the one of `justifyView`. A vote to commit locks its own view. */
export const phaseVote = (
  phase: 'prepare' | 'pre-commit' | 'commit',
  view: number,
  name: string,
  justifyView = view - 1,
): Vote => ({ ...vote(view, name, justifyView, phase === 'commit' ? view : 0), phase });

export const timeout = (view: number, highView = 0): Timeout => ({
  kind: 'TIMEOUT',
  view,
  highView,
});

/** The same vote by several signers. */
export const votes = (signers: readonly number[], body: Vote): Signed<Vote>[] =>
  signers.map((i) => signedBy(i, body));

export const timeouts = (signers: readonly number[], body: Timeout): Signed<Timeout>[] =>
  signers.map((i) => signedBy(i, body));
