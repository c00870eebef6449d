/** The labels and captions of a message flow's diagram. */
import type { Guide } from '#protocols/shared/contract/display/guide.ts';
import type { AnyOutline } from '#protocols/registry.ts';
import type {
  MessageFlow,
  FlowFault,
  FlowMessage,
  FlowParticipant,
  FlowStep,
} from './message-flow.ts';

/** Messages that clients and the layers below the protocols send. */
const sharedMeanings: Readonly<Record<string, string>> = {
  Request: 'the client sends its command',
  Reply: 'a replica answers the client',
  REQUEST: 'a replica passes the command on',
  ForwardRequests: 'a replica passes the command to the leader',
  ForwardReplies: 'the leader returns the answer the same way',
};

export function flowFaultTitle(fault: FlowFault, { terms }: AnyOutline): string {
  if (fault === 'none') return 'No fault';
  return fault === 'leader' ? `The ${terms.roles.leader} is down` : 'One replica is down';
}

/** The kinds of messages in a step, in the order in which they are first sent. */
export function messageCountsIn({ messages }: FlowStep): { name: string; count: number }[] {
  const names = messages.map(({ name }) => name);
  return [...new Set(names)].map((name) => ({
    name,
    count: names.filter((other) => other === name).length,
  }));
}

/** Each kind of message in `flow` with its meaning; empty if neither the guide nor the protocol gives one. */
export function messageMeaningsIn(
  { steps }: MessageFlow,
  { terms }: AnyOutline,
  { messages: written = {} }: Guide,
): { name: string; meaning: string }[] {
  const meaningOf = ({ name, kind }: FlowMessage): string =>
    written[kind ?? name] ??
    written[name] ??
    terms.letters.find(({ messageType }) => messageType === name)?.meaning ??
    sharedMeanings[name] ??
    '';
  const all = steps.flatMap(({ messages }) => messages);
  return [...new Set(all.map(({ name }) => name))].map((name) => {
    const meanings = all.filter((one) => one.name === name).map(meaningOf);
    return { name, meaning: [...new Set(meanings)].join('; then ') };
  });
}

export interface FlowLane {
  readonly party: FlowParticipant;
  readonly name: string;
  readonly role: string;
}

/** The diagram's lanes: the client, if there is one, and then the replicas, starting with the leader. */
export function flowLanesOf(
  { names, leader, crashed }: MessageFlow,
  protocol: AnyOutline,
): FlowLane[] {
  const { instances, terms } = protocol;
  const takesTurns = !instances && terms.staleLeaderText === null;
  const leads = takesTurns ? 'leads first' : terms.roles.leader;
  const replicas = names.map((_, place): FlowLane => {
    const party = ((leader ?? 0) + place) % names.length;
    const role = party === leader ? leads : '';
    return { party, name: names[party] ?? '', role: party === crashed ? 'down' : role };
  });
  return instances ? replicas : [{ party: 'client', name: 'Client', role: '' }, ...replicas];
}

/** Describes the arrows and check marks of a step for a screen reader. */
export function describeFlowStep({ messages, deciders }: FlowStep, { names }: MessageFlow): string {
  const nameOf = (party: FlowParticipant) => (party === 'client' ? 'the client' : names[party]);
  const list = (parties: readonly FlowParticipant[]) =>
    [...new Set(parties)].map(nameOf).join(', ');
  const sent = `From ${list(messages.map(({ from }) => from))} to ${list(messages.map(({ to }) => to))}.`;
  return deciders.length > 0 ? `${sent} Then there is a tick at ${list(deciders)}.` : sent;
}
