/** The steps that replicas have taken during one operation, as far as the screen has their traces. */
import type { TracedStep } from '#runtime/cluster/causal-order.ts';
import { Causes } from '#ui/cluster/model/events/causes.ts';
import type { TimedOperation, TimelineEpoch } from './timeline.ts';
import type { Wording } from './wording.ts';

/** Times of different tabs may differ by this much, in ms. */
export const clockSlackMs = 100;
/** More steps than this would take too long to search, and could not be drawn. */
const stepsMax = 20_000;

export class OperationSteps {
  /** In the order in which each replica took them. */
  readonly all: readonly TracedStep[];
  readonly causes: Causes;
  /** The steps that answered the client, oldest first. */
  readonly replies: readonly TracedStep[];
  /** The step whose reply completed the answer, the step that caused it, and so on. Empty without that reply. */
  readonly path: readonly TracedStep[];

  constructor(
    epoch: TimelineEpoch,
    operation: TimedOperation,
    { filter }: Pick<Wording, 'filter'>,
  ) {
    const { chart, cluster } = epoch.observed;
    const { leaderTimers } = epoch.protocol.terms;
    const from = operation.calledAt - clockSlackMs;
    const to = operation.endAt + clockSlackMs;
    const points = chart.points.filter(({ at }) => at >= from && at <= to).slice(-stepsMax);
    this.all = points.flatMap(({ seat, incarnation, event }) =>
      event ? { from: seat, incarnation, event: filter(event), isLate: false } : [],
    );
    this.causes = new Causes(this.all, leaderTimers);
    this.replies = this.all.filter((step) => answers(step, operation));
    const { roster, switches } = cluster.genesis;
    const needed = epoch.protocol.repliesNeeded(roster.length, switches);
    // If the first replies were lost, the client has waited for later ones.
    const isInTime = ({ event }: TracedStep): boolean => operation.endAt - event.at <= epoch.slowMs;
    const last = this.replies.slice(needed - 1).find(isInTime) ?? this.replies.at(-1);
    this.path = last && operation.answeredAt !== null ? this.causes.chainOf(last) : [];
  }
}

function answers({ event }: TracedStep, { client, reported }: TimedOperation): boolean {
  return event.effects.some((effect) => {
    if (effect.type !== 'reply' || effect.to !== client.id) return false;
    const { reply } = effect;
    if (reported.served === 'log')
      return reply.type === 'done' && reply.seq === reported.request?.seq;
    return reply.type === 'read' && reply.query === reported.request?.seq;
  });
}
