/**
 * Peer rotation for catching up. Decisions and blocks are useful only in order, so a replica fetches them from one peer
 * at a time. It cannot tell a slow Byzantine peer from a slow link. So it moves to the next peer when the timer expires,
 * whether the current one was useful or not (K23). The time with one peer is a *turn*.
 *
 * A request asks for about as much as has arrived in one period, so an honest peer's reply comes within its turn (K24).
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
  /** The size that the pending request asks for (`answer-sizes.ts`). */
  size: number;
  /** The size of this peer's full answers before the first timeout of its turn. */
  delivered: number;
  /** The turn was extended for the pending request. The next request goes to the next peer. */
  isEnding: boolean;
  /** The turns that have timed out since the timeout was last doubled; at most f. */
  inVain: number;
  /** The length of the timeout, in retry periods. */
  patience: number;
}

/** A replica keeps this state from one transfer to the next, since its bandwidth stays the same. */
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

/** A new turn requests this multiple of what the last turn delivered in one period. The reply may take two periods. */
const growth = 1.5;

/** Records a reply with new history of this size, and grows the next request. Small replies say nothing about bandwidth. */
export function countAnswer(turns: Turns, size: number): void {
  if (2 * size < firstAnswerSize) return;
  if (!turns.isEnding) turns.delivered += size;
  const proven = Math.floor(turns.delivered * (turns.isEnding ? growth : 1));
  turns.size = Math.min(Math.max(turns.size, proven), limits.messageBytesMax);
}

/**
 * Called at a timeout. Extends the turn once if the pending request is large or not the turn's first, so that two peers
 * do not send the same data. Returns whether it did. If not, the next peer is asked for less.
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
 * Counts a turn that timed out without progress. Up to f peers may be faulty. If f + 1 did not answer in time, the
 * replica's own link is slow, so it doubles the timeout.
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
