/** Describes view changes: which replicas timed out, and why a view has no block. */
import type { TimeoutsSummary } from '#protocols/hotstuff/summary.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import { voteTallyOf } from '#ui/cluster/protocols/vote-tally.ts';
import { formatVoterNames, type MergedBlockTree } from './merged-tree.ts';

/** The sorted indexes of the voters that timed out in `view`, as reported by any replica. */
function whoGaveUp(view: number, { sources }: MergedBlockTree): number[] {
  const reported = sources.flatMap(({ tree }) => [tree.timeouts, ...tree.tcs]);
  const places = reported.flatMap((timeouts) => (timeouts?.view === view ? timeouts.signers : []));
  return [...new Set(places)].sort((a, b) => a - b);
}

/** The voters that have timed out in the current view, as the most advanced replica reports. A quorum ends the view. */
function givingUpNow({ frontier: { tree } }: MergedBlockTree): readonly number[] {
  return tree.timeouts?.view === tree.view ? tree.timeouts.signers : [];
}

/** Lists this view's timeouts: `Gave up on view 7: Ana and Ben (2 of 3, one more).` Empty if there are none. */
function givingUpText(merged: MergedBlockTree): string {
  const { view, quorum } = merged.frontier.tree;
  const places = givingUpNow(merged);
  if (places.length === 0) return '';
  const { text } = voteTallyOf(places.length, quorum);
  return `Gave up on view ${view}: ${formatVoterNames(places, merged)} (${text}).`;
}

/** Describes the timeout certificate (TC) that ended the previous view. Empty if a QC ended it. */
function endingText(merged: MergedBlockTree): string {
  const { tcs, view } = merged.frontier.tree;
  const tc = tcs.find((ended) => ended.view === view - 1);
  return tc ? tcText(tc, merged) : '';
}

function tcText({ view, signers, highView }: TimeoutsSummary, merged: MergedBlockTree): string {
  const highest = highView === 0 ? 'only that of genesis' : `view ${highView}`;
  return `View ${view} ended by timeouts of ${formatVoterNames(signers, merged)} (TC); highest certificate among them: ${highest}.`;
}

/** Describes a run of views without a block, which ends at `view`. */
export function describeSkippedViews(view: number, merged: MergedBlockTree): string {
  const places = whoGaveUp(view, merged);
  if (places.length < merged.frontier.tree.quorum) return 'no block';
  return `no block, given up by ${formatVoterNames(places, merged)}`;
}

/** Whether nothing waits to be ordered, and the current view has no block. A chain's last block may still lack its votes. */
export const isChainAtRest = ({ frontier: { tree }, blocks }: MergedBlockTree): boolean =>
  tree.resting && !blocks.some(({ view }) => view === tree.view);

/**
 * Names the leaders: `Ben leads view 7, next Cleo, Dan and Ana`. In an idle chain it says "will lead", because the ring
 * still shows the previous leader.
 */
export function describeLeaders(merged: MergedBlockTree): string {
  const { names } = merged;
  const { leaders, view } = merged.frontier.tree;
  const [leader, ...next] = leaders.map((place) => names[place] ?? '?');
  const then = next.length > 0 ? `, next ${joinNames(next)}` : '';
  return `${leader ?? 'Somebody'} ${isChainAtRest(merged) ? 'will lead' : 'leads'} view ${view}${then}.`;
}

/** Explains why the chain does not grow; empty if it does. `waits` is the pipeline's text about a blocked commit. */
export function describeChainStall(merged: MergedBlockTree, waits: string): string {
  const parts = [endingText(merged), givingUpText(merged), waits && `${waits}.`];
  return parts.filter((text) => text !== '').join(' ');
}

/** Says why the current view has no block yet. */
export function describeCurrentView(merged: MergedBlockTree): string {
  const { resting, leaders } = merged.frontier.tree;
  const place = leaders[0] ?? -1;
  const leader = merged.names[place] ?? 'the leader';
  const trouble = absenceText(place, merged);
  // An idle chain has no timeouts, even if its leader is gone. So report the leader's condition instead.
  if (resting) {
    return trouble
      ? `nothing to order, and ${leader} ${trouble}`
      : `nothing to order, so ${leader} waits`;
  }
  const places = givingUpNow(merged);
  if (places.length === 0) return `${leader} ${trouble || 'has not proposed yet'}`;
  const who = trouble ? `${leader}, who ${trouble}` : leader;
  return `no block by ${who}, given up by ${formatVoterNames(places, merged)}`;
}

/** Why the voter at `place` cannot act now, by its last report or its silence; empty if it can. */
function absenceText(place: number, { voters }: MergedBlockTree): string {
  const seat = voters[place];
  if (!seat) return '';
  if (seat.condition === 'crashed' || seat.condition === 'halted') return `has ${seat.condition}`;
  if (seat.slow && seat.slow.why !== 'late') return 'is slow, not dead';
  if (seat.stale) return 'is silent';
  return seat.condition === 'paused' ? 'is paused' : '';
}
