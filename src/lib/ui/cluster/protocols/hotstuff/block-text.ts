/** The state of a block in words. */
import type { VotesSummary, BlockSummary } from '#protocols/hotstuff/summary.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import { batchText } from '#ui/cluster/model/batch-text.ts';
import { voteTallyOf } from '#ui/cluster/protocols/vote-tally.ts';
import { blockMarksAt } from './block-marks.ts';
import {
  formatVoterNames,
  branchEndingAt,
  type MergedBlockTree,
  type TreeBlock,
  type ReplicaTree,
} from './merged-tree.ts';

/** The name of a phase's votes, and of a block with a certificate of that phase. */
const phaseLabels: Readonly<
  Record<VotesSummary['phase'], { readonly votes: string; readonly certified: string }>
> = {
  generic: { votes: 'votes', certified: 'certified' },
  prepare: { votes: 'prepare votes', certified: 'prepared' },
  'pre-commit': { votes: 'pre-commit votes', certified: 'pre-committed' },
  commit: { votes: 'commit votes', certified: 'decided' },
};

/** A block's status in a few words: `committed`, `proposed, votes 2 of 3`. */
export function blockStatusText(block: TreeBlock, merged: MergedBlockTree): string {
  const { standing, lane } = block;
  if (standing === 'committed') return lane === 0 ? 'committed' : 'committed: a fork';
  if (standing === 'abandoned') return 'abandoned';
  const certified = certifiedWord(block, merged);
  const ballot = ballotFor(block, merged);
  const { quorum } = merged.frontier.tree;
  if (!ballot) return certified ?? 'proposed';
  const votes = `${phaseLabels[ballot.phase].votes} ${ballot.signers.length} of ${quorum}`;
  return certified ? votes : `proposed, ${votes}`;
}

/** The word for the block's latest certified phase, by any replica's certificate or lock; `null` if uncertified. */
function certifiedWord(
  { digest, certificate }: BlockSummary,
  merged: MergedBlockTree,
): string | null {
  if (!certificate) return null;
  const { phase } = certificate;
  const isLocked = merged.sources.some(({ tree }) => tree.lock.block === digest);
  return phaseLabels[phase === 'prepare' && isLocked ? 'pre-commit' : phase].certified;
}

/** The votes collected so far for the block's latest phase that has no certificate yet; `null` if there are none. */
function ballotFor(
  { digest, certificate }: BlockSummary,
  { sources }: MergedBlockTree,
): VotesSummary | null {
  const phases = Object.keys(phaseLabels);
  const rank = ({ phase }: Pick<VotesSummary, 'phase'>): number => phases.indexOf(phase);
  const have = certificate ? rank(certificate) : -1;
  const collections = sources.flatMap(({ tree: { collected } }) =>
    collected?.block === digest && rank(collected) > have ? [collected] : [],
  );
  const later = (a: VotesSummary, b: VotesSummary): number =>
    rank(b) - rank(a) || b.signers.length - a.signers.length;
  return collections.toSorted(later)[0] ?? null;
}

/** Names a block's quorum certificate and its signers: `QC 3 of 4: Ana, Ben and Cleo`. */
function describeCertificate({ certificate }: BlockSummary, merged: MergedBlockTree): string {
  if (!certificate) return 'no QC';
  const { phase, signers } = certificate;
  const kind = phase === 'generic' ? 'QC' : `${phase} QC`;
  return `${kind} ${signers.length} of ${merged.names.length}: ${formatVoterNames(signers, merged)}`;
}

export function describeBlock(block: TreeBlock, merged: MergedBlockTree): string {
  const { name, view, height, proposer, parentView, batch, digest } = block;
  const on = parentView === 0 ? 'genesis' : `the block of view ${parentView}`;
  const marks = blockMarksAt(digest, new Set([digest]), merged).map(({ title }) => title);
  return [
    `${name}, view ${view}, height ${height}, by ${merged.names[proposer] ?? '?'}, on ${on}: ${batchText(batch) || 'empty block'}.`,
    `${upper(describeCertificate(block, merged))}.`,
    blockStatusSentence(block, merged),
    ...marks.map((mark) => `${upper(mark)}.`),
    `Digest ${digest}.`,
  ].join(' ');
}

function blockStatusSentence(block: TreeBlock, merged: MergedBlockTree): string {
  if (block.standing === 'abandoned') return 'Abandoned: the chain goes on without it.';
  if (block.standing !== 'committed') return `${upper(blockStatusText(block, merged))}.`;
  const done = merged.sources.filter((source) => hasCommitted(source, block, merged));
  const rest = merged.sources.filter((source) => !done.includes(source));
  const fork = block.lane > 0 ? ' The chain goes on elsewhere: this is a fork.' : '';
  if (rest.length === 0) return `Committed and executed by all ${done.length}.${fork}`;
  const names = (some: readonly ReplicaTree[]): string =>
    joinNames(some.map(({ seat }) => seat.name));
  return `Committed and executed by ${names(done)}, not yet by ${names(rest)}.${fork}`;
}

/** Whether the replica reports the block as committed, or has committed a descendant of it. */
export function hasCommitted(
  { tree }: ReplicaTree,
  { digest }: BlockSummary,
  { blocks }: Pick<MergedBlockTree, 'blocks'>,
): boolean {
  if (tree.blocks.some((block) => block.digest === digest && block.committed)) return true;
  const head = blocks.find((block) => block.digest === tree.committed.block);
  return (
    head !== undefined && branchEndingAt(head, blocks).some((block) => block.digest === digest)
  );
}

const upper = (text: string): string => text.slice(0, 1).toUpperCase() + text.slice(1);

/** The votes that a replica collects: `view 7: votes for b7 2 of 3, one more`. */
export function describeCollectedVotes(
  { phase, view, signers }: VotesSummary,
  quorum: number,
): { readonly brief: string; readonly text: string } {
  const { votes } = phaseLabels[phase];
  const { text } = voteTallyOf(signers.length, quorum);
  return {
    brief: `${votes} ${signers.length} of ${quorum}`,
    text: `view ${view}: ${votes} for b${view} ${text}`,
  };
}
