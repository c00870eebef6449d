/** Basic HotStuff (Yin et al., PODC 2019, Algorithms 1 and 2): a view decides one block, in three phases of votes. */
import type { Phase, TimeoutCertificate } from './messages.ts';
import { safeNode, type LockedBlock, type BranchHeights } from './rules.ts';
import type { HotStuffState } from './state.ts';
import type { Node } from './certificates.ts';
import { quorumOf } from './setting.ts';

export * from './rules.ts';

export const phases = ['prepare', 'pre-commit', 'commit'] as const;

/** A replica votes in the prepare phase if safeNode holds for the block and its lock (Algorithm 2). */
export function mayVote(
  node: Node,
  _tc: TimeoutCertificate | null,
  { lock }: HotStuffState,
): boolean {
  return safeNode(node, lock);
}

/** A pre-commit certificate locks its block (Algorithm 2, commit phase). */
export function lockedBy({ view, digest }: Node, phase: Phase): LockedBlock | null {
  return phase === 'pre-commit' ? { view, block: digest } : null;
}

/** Decide phase: the commit certificate commits its block and all below it. */
export function committedBy(certified: Node, phase: Phase): Node | null {
  return phase === 'commit' ? certified : null;
}

/**
 * Prepare phase: a leader waits for n − f NEW-VIEWs. The leader of view 1 waits for none. In a linear view change, the
 * timeouts are the NEW-VIEWs: they name their senders' highest certificates (C31).
 */
export function mayPropose({ view, newViews, highTC, setting }: HotStuffState): boolean {
  if (setting.pacemaker === 'linear' && highTC !== null) return true;
  const senders = [...newViews.values()].filter((senderView) => senderView === view);
  return view === 1 || senders.length >= quorumOf(setting);
}

/** Whether a block with commands was prepared in a view that failed, and is not committed yet. */
export function needsEmptyBlock(
  { commandHeight }: BranchHeights,
  { lastCommitted }: HotStuffState,
): boolean {
  return commandHeight > lastCommitted.height;
}

/** The committed height that a proposal proves. It carries the last decision, so its receivers execute up to there. */
export function provenCommittedHeight(_head: Node, { lastCommitted }: HotStuffState): number {
  return lastCommitted.height;
}
