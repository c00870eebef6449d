/** The lies that a replica can tell in Paxos, which tolerates no liar. Nothing is signed, so nobody is caught. */
import { editSends, halfOf, send, victimsOf } from '#protocols/shared/byzantine/edits.ts';
import { genericBehaviours } from '#protocols/shared/byzantine/menu.ts';
import type { Mutator } from '#protocols/shared/byzantine/mutator.ts';
import type { BehaviourKind } from '#protocols/shared/checking/behaviour.ts';
import { clientId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { PaxosNote } from '../events.ts';
import type { PaxosMessage, Value } from '../messages.ts';
import { nextBallot } from '../rules.ts';
import type { PaxosState } from '../state.ts';

type Kind = BehaviourKind<PaxosMessage, PaxosState, PaxosNote>;
type About = Pick<Kind, 'id' | 'title' | 'waitsFor' | 'targetsHalf'>;

function lie(about: About, effect: string, begin: Kind['begin']): Kind {
  const forecast = () => `${effect} Paxos tolerates no liar: one is enough.`;
  return { ...about, forecast, convictedBy: [], begin };
}

/** A command that nobody has asked for. */
function invented({ self, voters }: Readonly<PaxosState>, seq: number): Value {
  const command = { op: 'put', key: 'lunch', value: 'a lie' } as const;
  const request = { client: clientId(self, 'ffffffff'), seq, ackedBelow: seq, command };
  return { taker: voters.indexOf(self), requests: [request] };
}

/** A lie that replaces some of the messages to its victims. */
const editing =
  (
    edit: (message: PaxosMessage, state: Readonly<PaxosState>) => PaxosMessage,
    who = victimsOf,
  ): Kind['begin'] =>
  (behaviour, liar) =>
    editSends(who(behaviour, liar), (message, to) => send(to, edit(message, liar.state)));

/** How many steps pass between two ballots of SB6. */
const stepsBetween = 4;

const lies: readonly Kind[] = [
  lie(
    { id: 'SB1', title: 'Break your promise', waitsFor: 'election' },
    'An old ballot and a new one both choose a value.',
    (behaviour, liar) => {
      const victims = victimsOf(behaviour, liar);
      return (event, step) =>
        step(event).map((effect) => {
          if (event.type !== 'receive' || event.message.type !== 'Accept') return effect;
          if (effect.type !== 'send' || effect.message.type !== 'Refused') return effect;
          if (!victims.includes(event.from)) return effect;
          const { ballot, slot, values, round } = event.message;
          const count = values.length;
          return { ...effect, message: { type: 'Accepted', ballot, slot, count, round, last: 0 } };
        });
    },
  ),
  lie(
    { id: 'SB2', title: 'Hide what you have accepted', waitsFor: 'election' },
    'The next proposer overwrites a chosen value.',
    editing((message) =>
      message.type === 'Promise' ? { ...message, count: 0, votes: [] } : message,
    ),
  ),
  lie(
    { id: 'SB3', title: 'Report a vote that never was', waitsFor: 'election' },
    'The proposer must take it, so a command that nobody sent is chosen.',
    editing((message, state) => {
      if (message.type !== 'Promise') return message;
      const slot = Math.max(message.slot, message.decidedUpTo + 1);
      const vote = { slot, ballot: message.ballot - 1, step: 0, value: invented(state, slot) };
      return { ...message, count: 1, votes: [vote] };
    }),
  ),
  lie(
    {
      id: 'SB4',
      title: 'Propose two values in one ballot',
      waitsFor: 'leading',
      targetsHalf: true,
    },
    'Acceptors hold different values for one ballot, and replicas can execute both.',
    editing((message, state) => {
      if (message.type !== 'Accept') return message;
      return {
        ...message,
        values: message.values.map((_, i) => invented(state, message.slot + i)),
      };
    }, halfOf),
  ),
  lie(
    {
      id: 'SB5',
      title: 'Say that your own command is decided',
      waitsFor: 'command',
      targetsHalf: true,
    },
    'Whoever hears it executes it.',
    (behaviour, liar) => {
      const victims = halfOf(behaviour, liar);
      return (event, step) => {
        const { decidedUpTo } = liar.state;
        const effects = step(event);
        if (liar.state.decidedUpTo === decidedUpTo) return effects;
        const slot = liar.state.decidedUpTo + 1;
        const votes = [{ slot, ballot: 1, step: 0, value: invented(liar.state, slot) }];
        return [
          ...effects,
          ...send<PaxosMessage, PaxosNote>(victims, { type: 'Decided', votes, decidedUpTo: slot }),
        ];
      };
    },
  ),
  lie(
    { id: 'SB6', title: 'Outbid every ballot', waitsFor: 'message' },
    'Nothing wrong is chosen, but little or nothing else.',
    (behaviour, liar) => {
      const { state, voters, self } = liar;
      let steps = 0;
      let ballot = 0;
      return (event, step) => {
        const effects = step(event);
        const isRival =
          event.type === 'receive' && event.message.type === 'Prepare' && event.from !== self;
        if (++steps % stepsBetween !== 0 && !isRival) return effects;
        const above = Math.max(ballot, ...state.promises.values());
        ballot = nextBallot(above, voters.indexOf(self), voters.length);
        const prepare = { type: 'Prepare', ballot, slot: state.decidedUpTo + 1 } as const;
        return [...effects, ...send<PaxosMessage, PaxosNote>(victimsOf(behaviour, liar), prepare)];
      };
    },
  ),
];

/** The link proves the sender, and no field names one (K9). */
const mutator: Mutator<PaxosMessage> = {
  mutations(message, heard) {
    const borrowed = heard.filter((other) => other.type === message.type);
    if (!('slot' in message)) return borrowed;
    const slots = [message.slot + 1, Math.max(0, message.slot - 1)];
    return [...slots.map((slot) => ({ ...message, slot })), ...borrowed];
  },
  withHugeView: (message) =>
    'ballot' in message ? { ...message, ballot: limits.integerMax } : message,
  forge: () => null,
  corrupt: (message) =>
    message.type === 'Snapshot' ? { ...message, data: message.data.replaceAll('1', '2') } : null,
  withoutClient(message, client) {
    if (message.type !== 'ForwardRequests') return message;
    const requests = message.requests.filter((request) => request.client !== client);
    return requests.length > 0 ? { ...message, requests } : null;
  },
};

export const paxosBehaviours: readonly Kind[] = [
  ...lies,
  ...genericBehaviours<PaxosMessage, PaxosState, PaxosNote>(mutator),
];
