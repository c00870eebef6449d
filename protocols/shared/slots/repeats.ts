/**
 * Backpressure for retransmissions (K24). A STATUS makes all peers resend votes, proposals or a NEW-VIEW. Its sender sees
 * no progress while these are in flight, and asks again. So a replica sends a PROBE after a large retransmission
 * (`kit/probes.ts`), and resends nothing more to that peer until a PROBE has returned.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import { firstAnswerSize, sizeOf } from '#protocols/shared/kit/answer-sizes.ts';
import { mayAnswer } from '#protocols/shared/kit/answers.ts';
import type { Probe } from '#protocols/shared/kit/probes.ts';
import type { SlotsCore, SlotState } from './state.ts';

/** The size that one replica may send in reply to a STATUS, so that all replies together fit `firstAnswerSize`. */
export function shareOfAnswer({ setting }: SlotState): number {
  return firstAnswerSize / (setting.voters.length - 1);
}

/** Calls `repeat`, which sends messages to `to`, unless a large retransmission may still be on its way there. */
export function repeatUnlessArriving(
  core: SlotsCore & { readonly effects: readonly Effect<object, unknown>[] },
  to: ReplicaId,
  repeat: () => void,
): void {
  const { state, effects } = core;
  const sendProbe = (tag: Probe['tag']): void => {
    effects.push({ type: 'send', to: [to], message: { type: 'PROBE', tag, isReply: false } });
  };
  if (state.repeatingTo.has(to)) {
    if (mayAnswer(core, to, 'later probe')) sendProbe('later');
    return;
  }
  const first = effects.length;
  repeat();
  let size = 0;
  for (const effect of effects.slice(first)) {
    if (effect.type === 'send') size += sizeOf(effect.message);
  }
  if (size <= shareOfAnswer(state)) return;
  state.repeatingTo.add(to);
  sendProbe('first');
}

/** A PROBE has returned. If it is not the first one, the retransmission was lost, so `from` is asked what it lacks now. */
export function endRepetition(
  { state, ordering }: SlotsCore,
  from: ReplicaId,
  { tag, isReply }: Probe,
): void {
  if (!isReply || typeof tag === 'number') return;
  const wasOpen = state.repeatingTo.delete(from);
  if (wasOpen && tag === 'later') ordering.askForStatus(from);
}
