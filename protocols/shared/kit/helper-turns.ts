/**
 * K23: decisions and blocks count only in their order, so a replica asks one helper at a time for them. It cannot tell a
 * slow liar from a slow link. So the helpers take turns, and no answer earns a second turn: that passes to the next
 * replica when the timer ends, whether the helper was useful or not.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import { type Answering, periodOf } from './answers.ts';

/** The timer that ends a turn. It runs as long as a replica fetches something. */
export const fetchTimer = 'fetch';

/**
 * - `asked`: the helper has answered no question in full. When the timer ends, the next helper gets the same question.
 * - `answered`: it has. When the timer ends, the open question gets one more timeout, so that it is not answered twice.
 * - `ending`: that timeout runs. The next question goes to the next helper.
 */
export type TurnStage = 'asked' | 'answered' | 'ending';

/** Links that are slower than this many periods are too slow for voting, too. */
const patienceMax = 4;

/**
 * Starts the timer, after `inVain` turns that brought nothing. f helpers may be down or lie. If f + 1 did not answer in
 * time, the link is slow, so the replica waits twice as long.
 */
export function armFetch({ state, context, effects }: Answering, inVain: number): void {
  const doublings = Math.floor(inVain / (faultsTolerated(state.setting.voters.length) + 1));
  const ticks = periodOf(context.timing) * Math.min(2 ** doublings, patienceMax);
  effects.push({ type: 'setTimer', timer: fetchTimer, ticksMin: ticks, ticksMax: ticks });
}

export function disarmFetch({ effects }: Answering): void {
  effects.push({ type: 'cancelTimer', timer: fetchTimer });
}

/** The first of `candidates` after `last` in the order of `voters`, and then from their start; `last` if there is none. */
export function helperAfter(
  last: ReplicaId,
  voters: readonly ReplicaId[],
  candidates: readonly ReplicaId[],
): ReplicaId {
  const first = voters.indexOf(last) + 1;
  const inTurn = [...voters.slice(first), ...voters.slice(0, first)];
  return inTurn.find((id) => candidates.includes(id)) ?? last;
}
