/** The words that take the headline's place while a person's write plays in slow motion. */
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { formatLatency } from '#ui/base/kit/text/durations.ts';
import type { WritePhase } from '#ui/cluster/model/events/write-phases.ts';
import type { ClusterPicture } from './claims.ts';

export interface WriteProgress {
  readonly phases: readonly WritePhase[];
  /** The position of the current phase in `phases`, or their number during the execution. */
  readonly current: number;
  /** How long the write's client really waited for the answer, in ms. */
  readonly latencyMs: number;
}

export interface PhaseCaption {
  /** What happens in the current phase: `Prepare: each of 3 replicas accepts the proposal.` */
  readonly title: string;
  /** Says that the write is slowed, and how long it really took. */
  readonly remark: string;
  /** The names of all phases in their order. The last is the execution. */
  readonly names: readonly string[];
}

/** Takes data that has passed the filter for untrusted text, because it reads the names of messages. */
export function phaseCaptionOf(
  { phases, current, latencyMs }: WriteProgress,
  { header, seats }: ClusterPicture,
): PhaseCaption {
  const { terms } = protocolNamed(header.protocol);
  const phase = phases[current];
  const name = phase ? nameOf(phase, terms) : 'execute';
  const sentence = phase ? sentenceOf(phase, terms, seats) : 'each replica applies it to its copy';
  return {
    title: `${name.charAt(0).toUpperCase()}${name.slice(1)}: ${sentence}.`,
    remark: `Your write, in slow motion. It took ${formatLatency(latencyMs)}.`,
    names: [...phases.map((one) => nameOf(one, terms)), 'execute'],
  };
}

/** The legend's name for the messages, or else their type in words: `append entries`. */
function nameOf({ messages: [{ message }], isCommitNotification }: WritePhase, terms: Terms) {
  const lettered = terms.letters.find(({ messageType }) => messageType === message.name);
  if (lettered) return lettered.name;
  if (isCommitNotification) return 'commit';
  if (message.shape !== 'request') return 'answer';
  return message.name.replaceAll(/(?<=[a-z])(?=[A-Z])/g, ' ').toLowerCase();
}

function sentenceOf(
  { messages, isCommitNotification }: WritePhase,
  terms: Terms,
  seats: ClusterPicture['seats'],
): string {
  const [{ from, message }] = messages;
  const senders = new Set(messages.map((one) => one.from)).size;
  const who =
    senders === 1 ? seats.find(({ id }) => id === from)?.name : `each of ${senders} replicas`;
  if (isCommitNotification) return `${who} says that the write is committed`;
  return `${who} ${terms.describeMessage?.(message) ?? 'sends this message'}`;
}
