/**
 * Jolteon, which DiemBFT v4 runs (Gelashvili et al., FC 2022; Diem's `safety_rules_2chain.rs`): locks one certificate
 * deep, commits two deep. Timeouts carry what three-chain HotStuff gets from its third phase (C10).
 */
import type { TimeoutCertificate } from './messages.ts';
import type { LockedBlock } from './rules.ts';
import type { HotStuffState } from './state.ts';
import type { Node } from './certificates.ts';

export * from './rules.ts';
export { mayPropose, needsEmptyBlock, phases } from './chained.ts';

/**
 * A replica votes if the block's QC is from the previous view, or is at least as high as every QC that the TC names
 * (C10). The check of the proposal has already ensured that the TC is from the previous view (C8).
 */
export function mayVote(node: Node, tc: TimeoutCertificate | null, _state: HotStuffState): boolean {
  if (node.view === node.justifyView + 1) return true;
  return tc !== null && tc.every(({ body }) => node.justifyView >= body.highView);
}

/** One certificate locks its block. The voting rule ignores this lock, and checks the TC's highest QC instead (C10). */
export function lockedBy(certified: Node): LockedBlock {
  return { view: certified.view, block: certified.digest };
}

/** The two-chain rule: a certified block commits its parent if their views are consecutive (C10). */
export function committedBy(certified: Node): Node | null {
  const first = certified.parent;
  return first && certified.view === first.view + 1 ? first : null;
}

/** The height committed by a certificate for `head` or an ancestor. Every block on `head` proves it. */
export function provenCommittedHeight(head: Node): number {
  return Math.max(head.committedHeight, committedBy(head)?.height ?? 0);
}
