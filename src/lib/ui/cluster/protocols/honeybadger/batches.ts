/** Describes one slot of HoneyBadger: the progress of each batch, and what the slot waits for. */
import { byzantineQuorum, faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import { batchText } from '#ui/cluster/model/batch-text.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import type { ProposalSummary } from '#protocols/honeybadger/summary.ts';
import { sharesNeeded } from '#protocols/shared/kit/signatures/threshold.ts';

/** A table cell with the progress of one batch in one stage: broadcast, agreement or content. */
export interface BatchCell {
  readonly text: string;
  readonly state: 'ahead' | 'working' | 'done' | 'out';
  /** The fraction of the needed messages received so far, from 0 to 1. Set only while the stage counts messages. */
  readonly share?: number;
}

const ahead = (text: string): BatchCell => ({ text, state: 'ahead' });

const counting = (what: string, count: number, needed: number): BatchCell => ({
  text: `${Math.min(count, needed)}/${needed} ${what}`,
  state: 'working',
  share: Math.min(1, count / needed),
});

function broadcastOf(
  { isDelivered, digest, echoes, readies }: ProposalSummary,
  n: number,
): BatchCell {
  if (isDelivered) return { text: 'delivered', state: 'done' };
  if (readies > 0) return counting('ready', readies, 2 * faultsTolerated(n) + 1);
  if (digest === '' && echoes === 0) return ahead('not here');
  return counting('echoes', echoes, byzantineQuorum(n));
}

function agreementOf({ input, round, output }: ProposalSummary): BatchCell {
  if (output === 1) return { text: 'taken', state: 'done' };
  if (output === 0) return { text: 'left out', state: 'out' };
  if (input === null) return ahead('no vote');
  return { text: round > 1 ? `round ${round}` : `votes ${input ? 'yes' : 'no'}`, state: 'working' };
}

function contentOf({ batch, isSealed, output, shares }: ProposalSummary, n: number): BatchCell {
  const isOut = output === 0;
  if (batch !== null) {
    const text = batchText(batch);
    const words = text || (isSealed ? 'garbage' : 'empty');
    return { text: words, state: isOut ? 'out' : output === 1 && text !== '' ? 'done' : 'ahead' };
  }
  if (isOut) return { text: isSealed ? 'stays encrypted' : 'unknown', state: 'out' };
  if (shares > 0) return counting('shares', shares, sharesNeeded(n));
  return ahead(isSealed ? 'encrypted' : 'unknown');
}

export const batchStages = ['Broadcast', 'Agreement', 'Content'] as const;

export const batchCellsOf = (proposal: ProposalSummary, n: number): readonly BatchCell[] => [
  broadcastOf(proposal, n),
  agreementOf(proposal),
  contentOf(proposal, n),
];

/**
 * Says what the slot waits for, or which batches it has taken.
 * @param names the proposers' names, in the order of `proposals`
 */
export function describeSlotProgress(
  proposals: readonly ProposalSummary[],
  names: readonly string[],
): string {
  const n = proposals.length;
  const needed = n - faultsTolerated(n);
  const of = (is: (one: ProposalSummary) => boolean) =>
    proposals.flatMap((one, place) => (is(one) ? (names[place] ?? '') : []));
  const taken = of(({ output }) => output === 1);
  const open = of(({ output }) => output === null);
  if (taken.length < needed) {
    return `Every replica broadcasts a batch, and all vote on each batch. The slot needs ${needed} batches, and has ${taken.length || 'none'} so far.`;
  }
  if (open.length > 0) {
    return `${taken.length} batches are taken, which is enough. A replica that still lacks a batch now votes against it. Still open: ${joinNames(open)}.`;
  }
  const out = of(({ output }) => output === 0);
  const subset = `The common subset has ${out.length > 0 ? `the batches of all but ${joinNames(out)}` : `all ${n} batches`}.`;
  return proposals.some(({ output, batch }) => output === 1 && batch === null)
    ? `${subset} Only now do the replicas give their shares to decrypt them.`
    : `${subset} They are executed from top to bottom.`;
}
