/**
 * K23: decisions and blocks count only in their order, so a replica asks one helper at a time for them. It cannot tell a
 * slow liar from a slow link. So the helpers take turns, and no answer earns a second turn: that passes to the next
 * replica when the timer ends, whether the helper was useful or not.
 *
 * K24: a question asks for about as much as has arrived in one period. So an honest helper's answer comes within its turn.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import { firstAnswerSize } from './answer-sizes.ts';
import { type Answering, periodOf } from './answers.ts';
import { type Probing, stopProbing } from './probes.ts';

/** The timer that ends a turn. It runs as long as a replica fetches something. */
export const fetchTimer = 'fetch';

export interface Turns extends Probing {
  /** The size that the open question asks for (`answer-sizes.ts`). */
  size: number;
  /** The size of this helper's full answers before the first timeout of its turn. */
  delivered: number;
  /** The second timeout of the turn runs, for the open question. The next question goes to the next helper. */
  isEnding: boolean;
  /** Turns that have ended by their timer since the patience grew; at most f. */
  inVain: number;
  /** The periods in one timeout. */
  patience: number;
}

/** A replica keeps its turns from one transfer to the next, since its link stays the same. */
export function initialTurns(): Turns {
  return {
    size: firstAnswerSize,
    delivered: 0,
    isEnding: false,
    inVain: 0,
    patience: 1,
    question: 0,
    awaited: null,
  };
}

export function startTurn(asker: Answering, turns: Turns): void {
  turns.delivered = 0;
  turns.isEnding = false;
  armFetch(asker, turns);
}

/** A turn begins with a question for this many times what the last one brought in a period. It has two periods for it. */
const growth = 1.5;

/** The open question has brought new history of this size. An answer of less than half the first size does not count. */
export function countAnswer(turns: Turns, size: number): void {
  if (2 * size < firstAnswerSize) return;
  if (!turns.isEnding) turns.delivered += size;
  const proven = Math.floor(turns.delivered * (turns.isEnding ? growth : 1));
  turns.size = Math.min(Math.max(turns.size, proven), limits.messageBytesMax);
}

/**
 * The timer has ended. The open question gets a second timeout if it is large or not the first of the turn, so that it is
 * not answered twice. Returns whether it does. If not, the turn is over, and the next helper is asked for less.
 */
export function extendTurn(asker: Answering, turns: Turns): boolean {
  if (turns.isEnding || (turns.delivered === 0 && turns.size === firstAnswerSize)) {
    turns.size = Math.max(Math.floor(turns.size / 2), firstAnswerSize);
    return false;
  }
  turns.isEnding = true;
  armFetch(asker, turns);
  return true;
}

/** At the Wi-Fi pace, a full batch of plain text takes this many periods at 30 kB/s. */
const patienceMax = 8;

/**
 * A turn has ended by its timer, and no state is arriving. f helpers may be down or lie. If f + 1 did not answer
 * in time, the link is slow, so the replica waits twice as long.
 */
export function backOff({ state }: Answering, turns: Turns): void {
  turns.inVain++;
  if (turns.inVain <= faultsTolerated(state.setting.voters.length)) return;
  turns.inVain = 0;
  turns.patience = Math.min(2 * turns.patience, patienceMax);
}

function armFetch({ context, effects }: Answering, { patience }: Turns): void {
  const ticks = periodOf(context.timing) * patience;
  effects.push({ type: 'setTimer', timer: fetchTimer, ticksMin: ticks, ticksMax: ticks });
}

/** Nothing is missing any more. The next transfer begins with short timeouts, and with a size that fits them. */
export function endTurns(asker: Answering, turns: Turns): void {
  turns.size = Math.max(Math.floor(turns.size / turns.patience), firstAnswerSize);
  turns.inVain = 0;
  turns.patience = 1;
  stopProbing(asker, turns);
  asker.effects.push({ type: 'cancelTimer', timer: fetchTimer });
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
