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
import { type Responder, retryPeriodOf } from './answers.ts';
import { type ProbeState, stopProbing } from './probes.ts';

/** The timer that ends a turn. It runs as long as a replica fetches something. */
export const fetchTimer = 'fetch';

export interface PeerRotation extends ProbeState {
  /** The size that the pending request asks for (`answer-sizes.ts`). */
  requestedSize: number;
  /** The total size of the large replies that the current peer sent before the first timeout of its turn. */
  deliveredSize: number;
  /** The turn was extended for the pending request. The next request goes to the next peer. */
  isTurnEnding: boolean;
  /** The turns that have timed out since the timeout was last doubled; at most f. */
  failedAttempts: number;
  /** The length of the timeout, in retry periods. */
  timeoutPeriods: number;
}

/** A replica keeps this state from one transfer to the next, since its bandwidth stays the same. */
export function initialRotation(): PeerRotation {
  return {
    requestedSize: firstAnswerSize,
    deliveredSize: 0,
    isTurnEnding: false,
    failedAttempts: 0,
    timeoutPeriods: 1,
    requestId: 0,
    awaitedPeer: null,
  };
}

export function startTurn(replica: Responder, rotation: PeerRotation): void {
  rotation.deliveredSize = 0;
  rotation.isTurnEnding = false;
  armFetchTimer(replica, rotation);
}

/** A new turn requests this multiple of what the last turn delivered in one period. The reply may take two periods. */
const growthFactor = 1.5;

/** Records a reply with new history of this size, and grows the next request. Small replies say nothing about bandwidth. */
export function recordAnswerSize(rotation: PeerRotation, size: number): void {
  if (2 * size < firstAnswerSize) return;
  if (!rotation.isTurnEnding) rotation.deliveredSize += size;
  const provenSize = Math.floor(
    rotation.deliveredSize * (rotation.isTurnEnding ? growthFactor : 1),
  );
  rotation.requestedSize = Math.min(
    Math.max(rotation.requestedSize, provenSize),
    limits.messageBytesMax,
  );
}

/**
 * Called at a timeout. Extends the turn once if the pending request is large or not the turn's first, so that two peers
 * do not send the same data. Returns whether it did. If not, the next peer is asked for less.
 */
export function extendTurn(replica: Responder, rotation: PeerRotation): boolean {
  if (
    rotation.isTurnEnding ||
    (rotation.deliveredSize === 0 && rotation.requestedSize === firstAnswerSize)
  ) {
    rotation.requestedSize = Math.max(Math.floor(rotation.requestedSize / 2), firstAnswerSize);
    return false;
  }
  rotation.isTurnEnding = true;
  armFetchTimer(replica, rotation);
  return true;
}

/** At the Wi-Fi pace, a full batch of plain text takes this many periods at 30 kB/s. */
const timeoutPeriodsMax = 8;

/**
 * Counts a turn that timed out without progress. Up to f peers may be faulty. If f + 1 did not answer in time, the
 * replica's own link is slow, so it doubles the timeout.
 */
export function backOff({ state }: Responder, rotation: PeerRotation): void {
  rotation.failedAttempts++;
  if (rotation.failedAttempts <= faultsTolerated(state.setting.voters.length)) return;
  rotation.failedAttempts = 0;
  rotation.timeoutPeriods = Math.min(2 * rotation.timeoutPeriods, timeoutPeriodsMax);
}

function armFetchTimer({ context, effects }: Responder, { timeoutPeriods }: PeerRotation): void {
  const ticks = retryPeriodOf(context.timing) * timeoutPeriods;
  effects.push({ type: 'setTimer', timer: fetchTimer, ticksMin: ticks, ticksMax: ticks });
}

/** Ends a finished transfer. The next one begins with short timeouts, and with a request size that fits them. */
export function endRotation(replica: Responder, rotation: PeerRotation): void {
  rotation.requestedSize = Math.max(
    Math.floor(rotation.requestedSize / rotation.timeoutPeriods),
    firstAnswerSize,
  );
  rotation.failedAttempts = 0;
  rotation.timeoutPeriods = 1;
  stopProbing(replica, rotation);
  replica.effects.push({ type: 'cancelTimer', timer: fetchTimer });
}

/** The first of `candidates` after `last` in the order of `voters`, and then from their start; `last` if there is none. */
export function peerAfter(
  last: ReplicaId,
  voters: readonly ReplicaId[],
  candidates: readonly ReplicaId[],
): ReplicaId {
  const first = voters.indexOf(last) + 1;
  const rotated = [...voters.slice(first), ...voters.slice(0, first)];
  return rotated.find((id) => candidates.includes(id)) ?? last;
}
