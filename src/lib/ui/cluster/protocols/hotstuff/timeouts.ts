/** Views that were given up, in words. */
import type { TimeoutsSummary } from '#protocols/hotstuff/summary.ts';
import { list } from '#protocols/shared/contract/words.ts';
import { tallyOf } from '#ui/cluster/protocols/tallies.ts';
import { listAt, type DrawnTree } from './tree.ts';

/** The places of those who gave up `view`, as far as any replica shows it, ascending. */
function whoGaveUp(view: number, { witnesses }: DrawnTree): number[] {
  const told = witnesses.flatMap(({ tree }) => [tree.timeouts, ...tree.tcs]);
  const places = told.flatMap((timeouts) => (timeouts?.view === view ? timeouts.signers : []));
  return [...new Set(places)].sort((a, b) => a - b);
}

/** Who gives up the current view, by the timeouts of the most advanced replica: a quorum of them ends it. */
function givingUpNow({ foremost: { tree } }: DrawnTree): readonly number[] {
  return tree.timeouts?.view === tree.view ? tree.timeouts.signers : [];
}

/** `Gave up on view 7: Ana and Ben (2 of 3, one more).`; empty if nobody did. */
function givingUpWords(drawn: DrawnTree): string {
  const { view, quorum } = drawn.foremost.tree;
  const places = givingUpNow(drawn);
  if (places.length === 0) return '';
  const { text } = tallyOf(places.length, quorum);
  return `Gave up on view ${view}: ${listAt(places, drawn)} (${text}).`;
}

/** `View 7 ended by timeouts of Ana, Ben and Dan (TC); …`; empty if a certificate of votes began the view. */
function endingWords(drawn: DrawnTree): string {
  const { tcs, view } = drawn.foremost.tree;
  const tc = tcs.find((ended) => ended.view === view - 1);
  return tc ? tcWords(tc, drawn) : '';
}

function tcWords({ view, signers, highView }: TimeoutsSummary, drawn: DrawnTree): string {
  const highest = highView === 0 ? 'only that of genesis' : `view ${highView}`;
  return `View ${view} ended by timeouts of ${listAt(signers, drawn)} (TC); highest certificate among them: ${highest}.`;
}

/** For views without a block, the last of which is `view`. */
export function gapText(view: number, drawn: DrawnTree): string {
  const places = whoGaveUp(view, drawn);
  if (places.length < drawn.foremost.tree.quorum) return 'no block';
  return `no block, given up by ${listAt(places, drawn)}`;
}

/** `Ben leads view 7, next Cleo, Dan and Ana`. In a resting chain, the ring still shows the previous leader. */
export function leadersWords({ foremost, names }: DrawnTree): string {
  const { leaders, view, resting } = foremost.tree;
  const [leader, ...next] = leaders.map((place) => names[place] ?? '?');
  const then = next.length > 0 ? `, next ${list(next)}` : '';
  return `${leader ?? '?'} ${resting ? 'will lead' : 'leads'} view ${view}${then}.`;
}

/** Why the chain does not grow; empty if it does. `waits` comes from its pipeline. */
export function troubleWords(drawn: DrawnTree, waits: string): string {
  const said = [endingWords(drawn), givingUpWords(drawn), waits && `${waits}.`];
  return said.filter((text) => text !== '').join(' ');
}

/** For the current view, while it has no block. */
export function openText(drawn: DrawnTree): string {
  const { resting, leaders } = drawn.foremost.tree;
  const place = leaders[0] ?? -1;
  const leader = drawn.names[place] ?? '?';
  const trouble = absenceWords(place, drawn);
  // With nothing to order, no view is given up, even if its leader is gone. So say what is known of the leader.
  if (resting) {
    return trouble
      ? `nothing to order, and ${leader} ${trouble}`
      : `nothing to order, so ${leader} waits`;
  }
  const places = givingUpNow(drawn);
  if (places.length === 0) return `${leader} ${trouble || 'has not proposed yet'}`;
  const who = trouble ? `${leader}, who ${trouble}` : leader;
  return `no block by ${who}, given up by ${listAt(places, drawn)}`;
}

/** Why the voter at `place` cannot act now, by its last report or its silence; empty if it can. */
function absenceWords(place: number, { voters }: DrawnTree): string {
  const seat = voters[place];
  if (!seat) return '';
  if (seat.condition === 'crashed' || seat.condition === 'halted') return `has ${seat.condition}`;
  if (seat.slow && seat.slow.why !== 'late') return 'is slow, not dead';
  if (seat.stale) return 'is silent';
  return seat.condition === 'paused' ? 'is paused' : '';
}
