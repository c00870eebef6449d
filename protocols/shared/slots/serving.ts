/** State transfer, on the sender's side: the replies to a lagging replica (P12). `transfer.ts` is the receiver's side. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { jsonSizeOf } from '#protocols/shared/kit/answer-sizes.ts';
import { mayAnswer, sendAnswer } from '#protocols/shared/kit/answers.ts';
import { serveChunks, isStateTransferCheaper } from '#protocols/shared/kit/certified-state.ts';
import type { FetchChunks, FetchDecided, SlotMessage } from './messages.ts';
import { statusReplySize } from './resending.ts';
import type { ProvenState, SlotsCore, SlotState } from './state.ts';

/** The stable checkpoint and the last executed slot that another replica claims to have. */
type PeerProgress = Pick<FetchDecided, 'stable' | 'executed'>;

/**
 * Answers a STATUS with the checkpoints and decisions that its sender lacks. All replicas get that STATUS, so each sends
 * only a little. If more is missing, it sends AHEAD, and the lagging replica fetches from one peer (K24). Returns whether
 * it has sent everything.
 */
export function sendMissingHistory(
  core: SlotsCore,
  to: ReplicaId,
  position: PeerProgress,
): boolean {
  const { state, effects } = core;
  const { self, stable, executed, checkpoints } = state;
  const send = (message: SlotMessage) => effects.push({ type: 'send', to: [to], message });
  const isBelowStable = position.executed < stable.n;
  if (!isBelowStable && position.stable < stable.n) {
    send({ type: 'STABLE', checkpoints: stable.checkpoints });
  }
  for (const statement of checkpoints.get(self)?.values() ?? []) {
    if (statement.body.n > position.stable) send({ type: 'CHECKPOINT', statement });
  }
  const missing = isBelowStable ? [] : [...decisionsBetween(core, position.executed, executed)];
  const size = missing.reduce((sum, decided) => sum + decisionSize(decided), 0);
  if (isBelowStable || size > statusReplySize(state)) {
    send({ type: 'AHEAD', executed });
    return false;
  }
  for (let n = position.executed + 1; n <= executed; n++) sendDecision(core, to, n);
  return true;
}

function decisionOf({ state, ordering }: SlotsCore, n: number): object | null {
  const [older, newer = older] = state.historySegments;
  return older.decisions.get(n) ?? newer.decisions.get(n) ?? ordering.decisionAt(n) ?? null;
}

/** The size of a decision's requests and votes. Their sizes are cached, even if the protocol rebuilds the message (K11). */
function decisionSize(decided: object): number {
  const fields = [decided].flat().flatMap((message): unknown[] => Object.values(message));
  const items = fields.filter((field): field is object[] => Array.isArray(field)).flat();
  return items.reduce<number>((sum, item) => sum + jsonSizeOf(item), 0);
}

function* decisionsBetween(core: SlotsCore, after: number, last: number): Generator<object> {
  for (let n = after + 1; n <= last; n++) {
    const decided = decisionOf(core, n);
    if (decided) yield decided;
  }
}

/** Sends the decision of slot `n`, once in a period (K11). Returns whether it did. */
export function sendDecision(core: SlotsCore, to: ReplicaId, n: number): boolean {
  const decided = decisionOf(core, n);
  if (!decided || !mayAnswer(core, to, `decided ${n}`)) return false;
  // A decision is the protocol's own message, or a list of them. The layer does not know them.
  sendAnswer(core, to, ...([decided].flat() as SlotMessage[]));
  return true;
}

/**
 * Sends the decisions after `executed`, or offers a state if they are deleted or larger than the state. The proof of each
 * checkpoint among them moves the window of `from`, so that one answer can fill several windows. Our addition (P12, K24).
 */
export function onFetchDecided(core: SlotsCore, from: ReplicaId, request: FetchDecided): void {
  const { state, ordering } = core;
  const { stable, executed } = request;
  if (shouldOfferState(core, from, request)) return offerState(core, from, executed);
  const [older, newer = older] = state.historySegments;
  const end = Math.min(stable + limits.slotsPerAnswerMax, state.executed);
  let sizeLeft = request.size;
  let hasSent = false;
  let n = stable + 1;
  for (; n <= end; n++) {
    const decided = n > executed && decisionOf(core, n);
    if (decided) {
      sizeLeft -= decisionSize(decided);
      if (sizeLeft < 0 && n > executed + 1) break;
      hasSent = sendDecision(core, from, n) || hasSent;
    }
    const proof = older.checkpointProofs.get(n) ?? newer.checkpointProofs.get(n);
    if (proof && mayAnswer(core, from, `stable ${n}`)) {
      sendAnswer<SlotMessage>(core, from, { type: 'STABLE', checkpoints: proof.checkpoints });
    }
  }
  if (!hasSent) return;
  sendAnswer<SlotMessage>(core, from, { type: 'AHEAD', executed: state.executed });
  if (n > state.executed) ordering.onAllSent?.(from);
}

function shouldOfferState(
  core: SlotsCore,
  requester: ReplicaId,
  { executed, takesState }: FetchDecided,
): boolean {
  if (executed < core.state.historySegments[0].baseCheckpoint.n) return true;
  const offer = takesState ? stateToOffer(core.state, requester, executed) : null;
  if (!offer) return false;
  return isStateTransferCheaper(offer.snapshot, decisionsBetween(core, executed, offer.proof.n));
}

/** The state to offer: the one that `requester` is fetching if it is newer than slot `after`, else the newest, if any. */
function stateToOffer(state: SlotState, requester: ReplicaId, after: number): ProvenState | null {
  const { offeredStates, stable: proof, stableSnapshot: snapshot } = state;
  const inTransfer = offeredStates.get(requester);
  if (inTransfer && inTransfer.proof.n > after) return inTransfer;
  return snapshot && { proof, snapshot };
}

function offerState(core: SlotsCore, to: ReplicaId, after: number): void {
  const offer = stateToOffer(core.state, to, after);
  if (!offer || !mayAnswer(core, to, `state ${offer.proof.n}`)) return;
  core.state.offeredStates.set(to, offer);
  const { checkpoints } = offer.proof;
  const digests = offer.snapshot.chunkDigests;
  sendAnswer<SlotMessage>(core, to, { type: 'STATE', checkpoints, pieces: digests });
}

/**
 * Sends chunks of a state, or offers another state if it lacks that one. PBFT §4.3 asks for such a transfer; the
 * messages are ours (P12).
 */
export function onFetch(
  core: SlotsCore,
  from: ReplicaId,
  { n, pieces: digests }: FetchChunks,
): void {
  const { state } = core;
  if (!state.setting.voters.includes(from)) return;
  const offer = stateToOffer(state, from, n - 1);
  if (offer?.proof.n !== n) return offerState(core, from, n);
  state.offeredStates.set(from, offer);
  const request = { requester: from, checkpoint: n, chunkIndices: digests };
  serveChunks<SlotMessage>(core, request, offer.snapshot, (index, data) => ({
    type: 'DATA',
    n,
    piece: index,
    data,
  }));
}
