/**
 * Retransmission (HBR12). The paper assumes reliable links, but ours lose messages. So a stalled replica asks its peers
 * to resend theirs. The protocol stays asynchronous: no vote and no decision depends on when this timer expires.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { repeatStatements } from '#protocols/shared/kit/agreement/agreement.ts';
import { mayAnswer, retryPeriodOf } from '#protocols/shared/kit/answers.ts';
import { awaitsCheckpoint } from '#protocols/shared/slots/checkpoints.ts';
import { sendMissingHistory } from '#protocols/shared/slots/serving.ts';
import { resendUnlessInFlight } from '#protocols/shared/slots/resending.ts';
import { quorumOf } from '#protocols/shared/slots/setting.ts';
import { otherVoters } from '#protocols/shared/slots/state.ts';
import { catchUp, peerIfLagging, transferProgressKey } from '#protocols/shared/slots/transfer.ts';
import { advanceBroadcast, sendBatch, resendVotes } from './broadcast.ts';
import { addSubscriber } from './catching-up.ts';
import { instanceOf, type ProposalId, proposalIdOf, type Status } from './messages.ts';
import { sendShares } from './ordering.ts';
import {
  hasMissedSlot,
  note,
  ownIndex,
  proposalAt,
  send,
  ensureSlot,
  type Badger,
  type BadgerState,
  resendTimer,
} from './state.ts';

/** Caps the exponential backoff of the retransmission timer while there is no progress. */
const timerDoublingsMax = 3;
/**
 * The most resends of one message to a peer per rate-limit period. An honest peer asks when it falls behind, and on its
 * timeout.
 */
const resendsMax = 2;

/** Called after every step: starts the timer if this replica or another one may lack a message. */
export function updateResendTimer(badger: Badger): void {
  const { state, context, effects } = badger;
  const hasDoubled = state.idleTimeoutCount > 0 && state.progressAtTimer !== null;
  if (hasDoubled && state.progressAtTimer !== progressKey(state)) resetBackoff(state);
  const isRunning = state.progressAtTimer !== null;
  if (isRunning) return;
  if (!awaitsPeers(state) && laggingPeers(state).length === 0) return;
  state.progressAtTimer = progressKey(state);
  const ticks = retryPeriodOf(context.timing) * 2 ** state.idleTimeoutCount;
  effects.push({ type: 'setTimer', timer: resendTimer, ticksMin: ticks, ticksMax: ticks });
}

/** Resets the backoff. {@link updateResendTimer} then restarts the timer with its shortest duration. */
function resetBackoff(state: BadgerState): void {
  state.idleTimeoutCount = 0;
  state.progressAtTimer = null;
}

/**
 * Asks all peers to retransmit if this replica has stalled since the timer was set. If it advances but stays behind, it
 * asks one peer (K23). Our addition (HBR12).
 */
export function onResendTimeout(badger: Badger): void {
  const { state } = badger;
  if (state.progressAtTimer !== progressKey(state)) {
    state.lastAskedSlot = null;
    const peer = peerIfLagging(state, [...state.missedSlots.values()]);
    if (peer) sendStatus(badger, [peer], 'tell');
    return resetBackoff(state);
  }
  state.progressAtTimer = null;
  state.idleTimeoutCount = Math.min(state.idleTimeoutCount + 1, timerDoublingsMax);
  if (!awaitsPeers(state)) return sendStatus(badger, laggingPeers(state), 'ask');
  const n = state.executed + 1;
  if (state.slots.has(n)) note(badger, { note: 'repeatAsked', n });
  sendStatus(badger, otherVoters(state), 'ask');
  for (const id of undeliveredUpTo(n, state)) {
    const proposal = proposalAt(state, id);
    if (!proposal) continue;
    proposal.askedPeers.clear();
    advanceBroadcast(badger, proposal);
  }
  catchUp(badger);
}

/** A lagging replica sends STATUS at once, and again halfway through a long response (HBR14). Called after every step. */
export function askIfBehind(badger: Badger): void {
  const { state } = badger;
  const { lastAskedSlot, executed } = state;
  if (!hasMissedSlot(state, executed + 1)) return;
  if (lastAskedSlot !== null && executed < lastAskedSlot + limits.slotsPerAnswerMax / 2) return;
  state.lastAskedSlot = executed;
  resetBackoff(state);
  sendStatus(badger, otherVoters(state), 'tell');
}

/** Sends this replica's progress and what it lacks (HBR12). With `ask`, the receivers reply with their own STATUS. */
export function sendStatus(
  badger: Badger,
  to: readonly ReplicaId[],
  purpose: 'ask' | 'tell',
): void {
  const { state } = badger;
  const { stable, executed, requests, transfer, setting } = state;
  // While a quorum is sending it executed slots, this replica asks for no votes, to save bandwidth (K24).
  const isFetching = (transfer?.peersAhead.size ?? 0) >= quorumOf(setting);
  send(badger, to, {
    type: 'STATUS',
    stable: stable.n,
    executed,
    undelivered: isFetching ? [] : undeliveredUpTo(executed + 1, state).map(instanceOf),
    running: isFetching ? [] : runningAgreements(executed + 1, state).map(instanceOf),
    hasRequests: requests.size > 0,
    asksBack: purpose === 'ask',
  });
}

/** Records the progress of `from`, and retransmits the messages that it lacks. Our addition (HBR12, HBR14). */
export function onStatus(badger: Badger, from: ReplicaId, status: Status): void {
  const { state } = badger;
  raisePeerSlot(state.peerSlots, from, status.executed);
  raisePeerSlot(state.missedSlots, from, status.executed);
  if (status.hasRequests && status.executed === state.executed) {
    const next = ensureSlot(state, state.executed + 1);
    const proposal = next.proposals[state.setting.voters.indexOf(from)];
    if (proposal) proposal.hasRequests = true;
  }
  if (mayAnswer(badger, from, 'status', limits.statusesAnsweredMax)) {
    if (status.asksBack) sendStatus(badger, [from], 'tell');
    const isCaughtUp = sendMissingHistory(badger, from, status);
    if (isCaughtUp && status.executed < state.executed) addSubscriber(state, from);
  }
  resendUnlessInFlight(badger, from, () => resendMissing(badger, from, status));
}

/** Resends this replica's messages that a STATUS asks for, each at most twice in a period of the rate limit (K11). */
function resendMissing(badger: Badger, to: ReplicaId, status: Status): void {
  const { state, agreementParty } = badger;
  const mayResend = (key: string): boolean => mayAnswer(badger, to, key, resendsMax);
  for (const instance of status.undelivered) {
    const proposal = proposalAt(state, proposalIdOf(instance));
    if (!proposal || !mayResend(`broadcast ${instance}`)) continue;
    if (proposal.proposer === ownIndex(state)) sendBatch(badger, proposal, to);
    resendVotes(badger, proposal, [to]);
  }
  for (const instance of status.running) {
    const agreement = proposalAt(state, proposalIdOf(instance))?.agreement;
    if (agreement && mayResend(`agreement ${instance}`))
      repeatStatements(agreementParty, agreement, [to]);
  }
  const slot = state.slots.get(status.executed + 1);
  if (slot && mayResend(`shares ${slot.n}`)) sendShares(badger, slot.proposals, [to]);
}

/** Sets the slot of replica `id` to `n`, unless it is higher already. */
export function raisePeerSlot(slots: Map<ReplicaId, number>, id: ReplicaId, n: number): void {
  slots.set(id, Math.max(n, slots.get(id) ?? 0));
}

/** All proposals after the stable checkpoint, up to slot `last`. Peers may still need this replica's votes on them. */
function proposalIdsUpTo(last: number, { stable, setting }: BadgerState): ProposalId[] {
  const ids: ProposalId[] = [];
  for (let n = stable.n + 1; n <= last; n++) {
    for (const proposer of setting.voters.keys()) ids.push({ n, proposer });
  }
  return ids;
}

/** The undelivered broadcasts, also of slots learned from reports: peers may still need this replica's READY there. */
function undeliveredUpTo(last: number, state: BadgerState): ProposalId[] {
  return proposalIdsUpTo(last, state).filter((id) => {
    const proposal = proposalAt(state, id);
    return !proposal?.deliveredBatch && proposal?.agreement.ownDecision?.value !== 0;
  });
}

/**
 * The agreements that have not halted. Even after deciding, one may have to relay a value for slower replicas (CC2,
 * CC9).
 */
function runningAgreements(last: number, state: BadgerState): ProposalId[] {
  return proposalIdsUpTo(last, state).filter((id) => !proposalAt(state, id)?.agreement.isHalted);
}

/** Whether this replica waits for something from the others. */
function awaitsPeers(state: BadgerState): boolean {
  const { slots, executed } = state;
  if (slots.has(executed + 1) || slots.has(executed + 2)) return true;
  if (hasMissedSlot(state, executed + 1) || awaitsCheckpoint(state)) return true;
  return (
    runningAgreements(executed, state).length > 0 || undeliveredUpTo(executed, state).length > 0
  );
}

/** The peers that may know nothing of the last executed slot. All others ask for retransmission themselves. */
function laggingPeers(state: BadgerState): ReplicaId[] {
  return otherVoters(state).filter((id) => (state.peerSlots.get(id) ?? 0) < state.executed);
}

/** A text that changes whenever this replica makes progress. Byzantine messages alone cannot keep changing it. */
function progressKey(state: BadgerState): string {
  const { executed, stable, requests, slots } = state;
  const steps = slots.get(executed + 1)?.proposals.map((proposal) => {
    const { echoedBatch, readyDigest, deliveredBatch, agreement, decryptedBatch } = proposal;
    return (
      [echoedBatch, readyDigest, deliveredBatch, decryptedBatch].filter(Boolean).length +
      agreement.sentStatements.length
    );
  });
  return [transferProgressKey(state), stable.n, requests.size > 0, steps].join(' ');
}
