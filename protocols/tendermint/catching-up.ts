/**
 * Retransmission, in place of the paper's gossip (TM14, TM19). Our links lose messages, and a Byzantine replica may send
 * to only some. So a stalled replica sends its STATUS, and its peers resend the signed statements that it lacks.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { mayAnswer, sendAnswer } from '#protocols/shared/kit/answers.ts';
import { awaitsCheckpoint } from '#protocols/shared/slots/checkpoints.ts';
import { sendMissingHistory } from '#protocols/shared/slots/serving.ts';
import { resendUnlessInFlight } from '#protocols/shared/slots/resending.ts';
import {
  resendWaitingRequests,
  takeTurnToRelay,
} from '#protocols/shared/kit/requests/signed-requests.ts';
import { weakQuorumOf } from '#protocols/shared/slots/setting.ts';
import { otherVoters } from '#protocols/shared/slots/state.ts';
import { catchUp, peerIfLagging, transferProgressKey } from '#protocols/shared/slots/transfer.ts';
import type { RoundStatement, Status } from './messages.ts';
import { hasHeightBegun, waitingRequests } from './rounds.ts';
import {
  type Height,
  send,
  stepOf,
  type Tendermint,
  type TendermintState,
  statusTimer,
  roundSteps,
} from './state.ts';
import { missingBatches } from './votes.ts';

/** How often the status timer doubles at most while there is no progress. */
const timerDoublingsMax = 2;

/** Records a peer's height. A peer that has precommitted a value counts as done: it asks for the decision itself. */
export function recordPeerProgress(tm: Tendermint, id: ReplicaId, body: RoundStatement): void {
  const { state } = tm;
  const { height } = body;
  const isLocked = body.kind === 'PRECOMMIT' && body.digest !== null;
  const isNew = raisePeerHeight(state, id, isLocked ? height : height - 1);
  if (!isNew) return;
  if (height <= state.nextHeight.n) return;
  if (state.catchUpHeight > state.currentHeight.n) return;

  // The statement is too far ahead to be kept, so this replica asks for the missed decisions at once (TM16).
  state.catchUpHeight = Math.min(height, state.currentHeight.n + state.setting.window);
  sendStatus(tm, [id], 'ask');
}

/** Raises the known height of peer `id` to `n`. Returns whether that changed anything. */
function raisePeerHeight(state: TendermintState, id: ReplicaId, n: number): boolean {
  if (n <= (state.peerHeights.get(id) ?? 0)) return false;
  if (id === state.self || !state.setting.voters.includes(id)) return false;
  state.peerHeights.set(id, n);
  return true;
}

/** Whether this replica is stalled until peers send something. A wait that a step timer will end does not count. */
function awaitsPeers(tm: Tendermint): boolean {
  const { state } = tm;
  const { currentHeight, peerHeights, timerRounds, setting } = state;
  if (hasHeightBegun(tm) && roundSteps.every((step) => timerRounds[step] === null)) return true;
  if (awaitsCheckpoint(state) || missingBatches(currentHeight).length > 0) return true;
  return (
    [...peerHeights.values()].filter((n) => n >= currentHeight.n).length >= weakQuorumOf(setting)
  );
}

/** The replicas that may have missed the last decision, and would not notice it on an idle chain. */
function laggingPeers(state: TendermintState): ReplicaId[] {
  return otherVoters(state).filter((id) => (state.peerHeights.get(id) ?? 0) < state.executed);
}

/** A text that changes whenever this replica makes progress. */
function progressKey(state: TendermintState): string {
  const { currentHeight, stable } = state;
  return `${currentHeight.n} ${currentHeight.round} ${stepOf(currentHeight)} ${stable.n} ${transferProgressKey(state)}`;
}

/** Called after every step: starts the status timer if something is outstanding. */
export function updateStatusTimer(tm: Tendermint): void {
  const { state, effects, context } = tm;
  if (state.progressAtTimer !== null && state.idleTimeouts === 0) return;
  // Progress resets the timer's backoff.
  const progress = progressKey(state);
  if (state.progressAtTimer === progress) return;
  if (state.progressAtTimer !== null) state.idleTimeouts = 0;
  else if (!awaitsPeers(tm) && laggingPeers(state).length === 0) return;
  state.progressAtTimer = progress;
  const ticks = Math.ceil(context.timing.electionTicksMin / 2) * 2 ** state.idleTimeouts;
  effects.push({ type: 'setTimer', timer: statusTimer, ticksMin: ticks, ticksMax: ticks });
}

/**
 * Starts retransmission. A stalled replica sends STATUS to all peers, or only to lagging ones if it lacks nothing
 * itself. A replica that advances but stays behind asks one peer (K23). Our addition, in place of gossip (TM14).
 */
export function onStatusTimeout(tm: Tendermint): void {
  const { state } = tm;
  const hasProgressed = state.progressAtTimer !== progressKey(state);
  const isStuck = awaitsPeers(tm);
  const lagging = laggingPeers(state);
  state.progressAtTimer = null;
  state.catchUpHeight = 0;
  if (hasProgressed || (!isStuck && lagging.length === 0)) {
    state.idleTimeouts = 0;
    const peer = peerIfLagging(state, [...state.peerHeights.values()]);
    if (peer) sendStatus(tm, [peer], 'ask');
    return;
  }

  state.idleTimeouts = Math.min(state.idleTimeouts + 1, timerDoublingsMax);
  if (!isStuck) return sendStatus(tm, lagging, 'ask');
  const others = otherVoters(state);
  sendStatus(tm, others, 'ask');
  resendWaitingRequests(tm, others, waitingRequests(tm));
  for (const digest of missingBatches(state.currentHeight)) {
    send(tm, others, { type: 'FETCH-BATCH', height: state.currentHeight.n, digest });
  }
  catchUp(tm);
}

/** Sends this replica's height and round, and what it has received. Peers answer an `ask` with their own STATUS. */
export function sendStatus(
  tm: Tendermint,
  to: readonly ReplicaId[],
  purpose: 'ask' | 'reply',
): void {
  const { currentHeight, stable } = tm.state;
  send(tm, to, {
    type: 'STATUS',
    height: currentHeight.n,
    round: currentHeight.round,
    hasProposal: Boolean(currentHeight.rounds.get(currentHeight.round)?.proposal),
    lacksFrom: currentHeight.valid ? currentHeight.valid.round + 1 : 0,
    stable: stable.n,
    reply: purpose === 'reply',
  });
}

/**
 * Sends `from` the checkpoints, decisions and votes that it lacks. Our addition, in place of the paper's gossip (TM14,
 * TM19). In one period it gets each decision and each proposal once (K11).
 */
export function onStatus(tm: Tendermint, from: ReplicaId, status: Status): void {
  const { state } = tm;
  const { currentHeight } = state;
  raisePeerHeight(state, from, status.height - 1);
  if (!mayAnswer(tm, from, `status ${currentHeight.n}`, limits.statusesAnsweredMax)) return;

  const isCaughtUp = sendMissingHistory(tm, from, {
    stable: status.stable,
    executed: status.height - 1,
  });
  resendUnlessInFlight(tm, from, () => {
    if (status.height === currentHeight.n) {
      relayRound(tm, from, status);
    } else if (status.height < currentHeight.n && isCaughtUp) {
      relayRound(tm, from, { round: 0, hasProposal: false, lacksFrom: 0 });
    }
  });
  if (!status.reply) sendStatus(tm, [from], 'reply');
}

/** Sends a peer the statements that began this round, the proof of the valid value, and the round's messages. */
function relayRound(
  tm: Tendermint,
  to: ReplicaId,
  peerStatus: Pick<Status, 'round' | 'hasProposal' | 'lacksFrom'>,
): void {
  const { n, round, entry, valid, rounds, batches } = tm.state.currentHeight;
  const sendRelay = (statements: Height['entry']): void => {
    if (statements.length > 0) send(tm, [to], { type: 'RELAY', statements });
  };
  if (peerStatus.round < round) sendRelay(entry);
  if (valid && valid.round >= peerStatus.lacksFrom) sendRelay(valid.prevotes);
  const roundState = rounds.get(round);
  if (!roundState || peerStatus.round > round) return;
  const { proposal: statement, prevotes, precommits } = roundState;
  const batch = statement && batches.get(statement.body.digest);
  const lacksProposal = peerStatus.round < round || !peerStatus.hasProposal;
  if (
    batch &&
    lacksProposal &&
    mayAnswer(tm, to, `proposal ${n} ${round}`) &&
    takeTurnToRelay(tm.state, to, batch)
  ) {
    send(tm, [to], { type: 'PROPOSAL', statement, batch });
  }
  sendRelay([...prevotes.values(), ...precommits.values()]);
}

/** Asks one signer for each missing batch, unless the proposal is still due (TM7). The status timer asks all. */
export function fetchMissingBatches(tm: Tendermint): void {
  const { currentHeight, self } = tm.state;
  if (currentHeight.round === 0 && stepOf(currentHeight) === 'propose') return;
  for (const digest of missingBatches(currentHeight)) {
    if (currentHeight.requestedDigests.includes(digest)) continue;
    currentHeight.requestedDigests.push(digest);
    const proofs = [...currentHeight.rounds.values()].map(({ proofOfLock }) => proofOfLock);
    const votes =
      currentHeight.decidingPrecommits ??
      proofs.find((proof) => proof?.digest === digest)?.prevotes;
    const holder = votes?.findLast(({ signer }) => signer !== self)?.signer;
    if (holder) send(tm, [holder], { type: 'FETCH-BATCH', height: currentHeight.n, digest });
  }
}

/**
 * Sends a batch that `from` lacks, or the whole decision if its height is decided. Our addition, in place of the
 * paper's gossip (TM7, TM19).
 */
export function onFetchBatch(
  tm: Tendermint,
  from: ReplicaId,
  height: number,
  digest: string,
): void {
  const { currentHeight, decisions } = tm.state;
  const decision = decisions.get(height);
  if (decision) {
    if (mayAnswer(tm, from, `decided ${height}`)) sendAnswer(tm, from, decision);
    return;
  }
  const batch = height === currentHeight.n ? currentHeight.batches.get(digest) : undefined;
  if (batch && mayAnswer(tm, from, `batch ${digest}`)) send(tm, [from], { type: 'BATCH', batch });
}
