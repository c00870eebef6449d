/** The sentences of the space–time diagram. */
import type { Tone } from '#protocols/shared/contract/events.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { seconds } from '#protocols/shared/contract/words.ts';
import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import type { Fold, ChartPoint } from '#ui/cluster/model/story/chart.ts';
import { count } from '#ui/base/kit/words/amounts.ts';
import { conditionWords } from '#ui/cluster/model/seat-words.ts';
import { shortList } from '#ui/base/kit/words/names.ts';
import { duration } from '#ui/base/kit/words/durations.ts';
import type { Untagged } from '#ui/cluster/model/foreign/filter.ts';

export interface Sentence {
  readonly text: string;
  readonly tone: Tone;
  /** The rule that decided, if its event names one. */
  readonly rule?: string | null;
}

/** What sentences need besides the point. */
export interface SentenceContext {
  readonly protocol: RoomProtocolName;
  readonly quorum: number;
  readonly nameOf: (id: ReplicaId) => string;
  /** Points have not passed the filter for foreign text. */
  readonly shown: Untagged;
}

/** What happened at `point`: its events, or else its message. Never empty. */
export function sentencesOf(point: ChartPoint, scene: SentenceContext): readonly Sentence[] {
  const { event, seat: who, condition } = point;
  const name = scene.nameOf(who);
  if (!event) {
    const text = `${name} is ${conditionWords[condition]}`;
    return [{ text, tone: condition === 'running' ? 'plain' : 'fault' }];
  }
  const { events, terms } = protocolNamed(scene.protocol);
  const { cause, effects } = event;
  const waited = cause.type === 'timeout' ? seconds(cause.silentTicks) : '';
  const told = effects.flatMap((effect): Sentence[] => {
    if (effect.type !== 'note') return [];
    const line = events.tell(effect.note, { who, nameOf: scene.nameOf, waited });
    return line ? [line] : [];
  });
  const last = effects.findLast((effect) => effect.type === 'apply' || effect.type === 'restore');
  const index = last && 'index' in last ? last.index : null;
  const done: Sentence[] =
    index === null
      ? []
      : [{ text: `${name} has executed up to ${terms.position(index)}`, tone: 'commit' }];
  const all = [...told, ...done];
  return scene.shown(all.length > 0 ? all : [{ text: messagesOf(point, scene), tone: 'plain' }]);
}

/** `Ben receives RequestVote from Eva`, `Ana sends AppendEntries to Ben and Eva`. */
function messagesOf({ seat, event, sent }: ChartPoint, { nameOf }: SentenceContext): string {
  const name = nameOf(seat);
  const [first] = sent;
  if (event?.cause.type === 'receive') {
    const { message, from } = event.cause;
    return `${name} receives ${message.name} from ${nameOf(from)}`;
  }
  if (!first) return `${name} ${event?.cause.type === 'start' ? 'starts' : 'takes a step'}`;
  const to = sent.filter(({ message }) => message.name === first.message.name).map((one) => one.to);
  return `${name} sends ${first.message.name} to ${shortList(to.map(nameOf))}`;
}

/** `12 s, 40 routine messages`. */
export const foldWords = ({ from, to, messages }: Fold): string =>
  `${duration(to - from)}, ${count(messages, 'routine message')}`;
