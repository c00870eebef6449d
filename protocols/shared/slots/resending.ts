/**
 * Backpressure for retransmissions (K24). A STATUS makes all peers resend votes, proposals or a NEW-VIEW. Its sender sees
 * no progress while these are in flight, and asks again. So a replica sends a PROBE after a large retransmission
 * (`kit/probes.ts`), and resends nothing more to that peer until a PROBE has returned.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import { firstAnswerSize, jsonSizeOf } from '#protocols/shared/kit/answer-sizes.ts';
import { mayAnswer } from '#protocols/shared/kit/answers.ts';
import type { Probe } from '#protocols/shared/kit/probes.ts';
import type { SlotsCore, SlotState } from './state.ts';

/** The size that one replica may send in reply to a STATUS, so that all replies together fit `firstAnswerSize`. */
export function statusReplySize({ setting }: SlotState): number {
  return firstAnswerSize / (setting.voters.length - 1);
}

/** Calls `resend`, which sends messages to `to`, unless a large retransmission may still be on its way there. */
export function resendUnlessInFlight(
  core: SlotsCore & { readonly effects: readonly Effect<object, unknown>[] },
  to: ReplicaId,
  resend: () => void,
): void {
  const { state, effects } = core;
  const sendProbe = (tag: Probe['tag']): void => {
    effects.push({ type: 'send', to: [to], message: { type: 'PROBE', tag, isReply: false } });
  };
  if (state.resendingTo.has(to)) {
    if (mayAnswer(core, to, 'later probe')) sendProbe('later');
    return;
  }
  const first = effects.length;
  resend();
  let size = 0;
  for (const effect of effects.slice(first)) {
    if (effect.type === 'send') size += jsonSizeOf(effect.message);
  }
  if (size <= statusReplySize(state)) return;
  state.resendingTo.add(to);
  sendProbe('first');
}

/** Handles an echoed PROBE. If a later PROBE returns first, the retransmission was lost, so ask `from` for its STATUS. */
export function endResend(
  { state, ordering }: SlotsCore,
  from: ReplicaId,
  { tag, isReply }: Probe,
): void {
  if (!isReply || typeof tag !== 'string') return;
  const wasOpen = state.resendingTo.delete(from);
  if (wasOpen && tag === 'later') ordering.askForStatus(from);
}
