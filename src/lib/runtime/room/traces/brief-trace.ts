/**
 * A brief trace has what the stage of a large cluster draws: the whole summary, all notable steps, and a few routine
 * ones. Only the inspector shows the others.
 */
import type { ProtocolOutline } from '#protocols/shared/contract/protocol.ts';
import type {
  TraceBatch,
  WireTraceEffect,
  WireTraceEvent,
} from '#runtime/host/trace/trace-wire.ts';

type Outline = Pick<ProtocolOutline<unknown, unknown, unknown>, 'events' | 'terms'>;
type Step = WireTraceEvent<unknown>;

export function briefBatchOf(batch: TraceBatch<unknown>, protocol: Outline): TraceBatch<unknown> {
  const { events } = batch;
  const newestWith = (matches: (effect: WireTraceEffect<unknown>) => boolean) =>
    events.findLast(({ effects }) => effects.some(matches));
  const forArc = events.findLast(({ cause, effects }) =>
    [cause, ...effects].some(
      (one) => 'timer' in one && protocol.terms.leaderTimers.includes(one.timer),
    ),
  );
  const forDots =
    newestWith((effect) => effect.type === 'send' && effect.message.heavy) ??
    newestWith(({ type }) => type === 'send');
  const forCommit = newestWith(({ type }) => type === 'apply');
  const kept = events.filter(
    (step) => isNotable(step, protocol) || [forArc, forDots, forCommit].includes(step),
  );
  // Omit `heard`: in a large cluster, screens do not wait for a step's causes before they show it.
  return { ...batch, heard: {}, events: kept };
}

/** Whether a step has a note that is not routine, or was caused by a start or by a person's action. */
function isNotable({ cause, effects }: Step, { events }: Outline): boolean {
  if (!['receive', 'timeout', 'answer'].includes(cause.type)) return true;
  return effects.some((effect) => effect.type === 'note' && !events.isRoutine(effect.note));
}
