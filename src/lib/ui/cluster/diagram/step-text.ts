/** The sentences of the space–time diagram. */
import type { Tone } from '#protocols/shared/contract/display/events.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { seconds } from '#protocols/shared/contract/display/words.ts';
import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import type { RoutineStepsRow, SpaceTimePoint } from '#ui/cluster/model/events/space-time-chart.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';
import { replicaConditionLabels } from '#ui/cluster/model/seat-text.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';
import { formatDuration } from '#ui/base/kit/text/durations.ts';
import type { UntrustedTextFilter } from '#ui/cluster/model/untrusted/text-filter.ts';

export interface StepSentence {
  readonly text: string;
  readonly tone: Tone;
  /** The id of the protocol rule behind this event, such as `R4`, if the event names one. */
  readonly rule?: string | null;
}

/** The context needed to describe a step in words. */
export interface StepTextContext {
  readonly protocol: RoomProtocolName;
  readonly quorum: number;
  readonly nameOf: (id: ReplicaId) => string;
  /** Filters untrusted text. The diagram's points are unfiltered, so their text must go through it. */
  readonly filterText: UntrustedTextFilter;
}

/** Describes a step in at least one sentence: by its protocol events or, if it has none, by its messages. */
export function describeStep(
  point: SpaceTimePoint,
  context: StepTextContext,
): readonly StepSentence[] {
  const { event, seat: who, condition } = point;
  const name = context.nameOf(who);
  if (!event) {
    const text = `${name} is ${replicaConditionLabels[condition]}`;
    return [{ text, tone: condition === 'running' ? 'plain' : 'fault' }];
  }
  const { events, terms } = protocolNamed(context.protocol);
  const { cause, effects } = event;
  const waited = cause.type === 'timeout' ? seconds(cause.silentTicks) : '';
  const noteSentences = effects.flatMap((effect): StepSentence[] => {
    if (effect.type !== 'note') return [];
    const line = events.describe(effect.note, { who, nameOf: context.nameOf, waited });
    return line ? [line] : [];
  });
  const last = effects.findLast((effect) => effect.type === 'apply' || effect.type === 'restore');
  const index = last && 'index' in last ? last.index : null;
  const done: StepSentence[] =
    index === null
      ? []
      : [{ text: `${name} has executed up to ${terms.positionText(index)}`, tone: 'commit' }];
  const all = [...noteSentences, ...done];
  return context.filterText(
    all.length > 0 ? all : [{ text: messagesOf(point, context), tone: 'plain' }],
  );
}

/** Describes a step by its messages: `Ben receives RequestVote from Eva`, `Ana sends AppendEntries to Ben`. */
function messagesOf(point: SpaceTimePoint, { nameOf }: StepTextContext): string {
  const { seat, event, sent, isCauseLeftOut } = point;
  const name = nameOf(seat);
  const [first] = sent;
  if (event?.cause.type === 'receive' && !isCauseLeftOut) {
    const { message, from } = event.cause;
    return `${name} receives ${message.name} from ${nameOf(from)}`;
  }
  if (!first) return `${name} ${event?.cause.type === 'start' ? 'starts' : 'takes a step'}`;
  const verb = event?.cause.type === 'edit' ? 'edits and sends' : 'sends';
  const to = sent.filter(({ message }) => message.name === first.message.name).map((one) => one.to);
  return `${name} ${verb} ${first.message.name} to ${formatShortList([...new Set(to)].map(nameOf))}`;
}

/** The label of a row of collapsed routine steps: `12 s, 40 routine messages`. */
export const describeRoutineRow = ({ from, to, messages }: RoutineStepsRow): string =>
  `${formatDuration(to - from)}, ${pluralize(messages, 'routine message')}`;
