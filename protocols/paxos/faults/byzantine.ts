/** Byzantine behaviours (lies) for Paxos, which tolerates only crash faults. Nothing is signed, so nobody is caught. */
import {
  editSends,
  equivocationVictims,
  send,
  victimsOf,
} from '#protocols/shared/byzantine/edits.ts';
import type { Proposers } from '#protocols/shared/byzantine/clients.ts';
import { genericBehaviours } from '#protocols/shared/byzantine/menu.ts';
import type { Mutator } from '#protocols/shared/byzantine/mutator.ts';
import { tellBothWrites, twoWordsLie } from '#protocols/shared/byzantine/two-words.ts';
import type { BehaviourKind } from '#protocols/shared/checking/behaviour.ts';
import { clientId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { PaxosNote } from '../events.ts';
import type { PaxosMessage, Value } from '../messages.ts';
import { nextBallot } from '../rules.ts';
import type { PaxosState } from '../state.ts';
import { paxosLie } from './lie-ids.ts';

type LieKind = BehaviourKind<PaxosMessage, PaxosState, PaxosNote>;
type LieInfo = Pick<LieKind, 'id' | 'attacks' | 'title' | 'waitsFor' | 'targetsHalf'>;

const oneLiarSufficesText = 'Paxos tolerates no liar: one is enough.';

function defineLie(info: LieInfo, effect: string, begin: LieKind['begin']): LieKind {
  const forecast = () => `${effect} ${oneLiarSufficesText}`;
  return { ...info, forecast, convictedBy: [], begin };
}

/** A value with a forged command, which no client has sent. */
function forgedValue({ self, voters }: Readonly<PaxosState>, seq: number): Value {
  const command = { op: 'put', key: 'lunch', value: 'a lie' } as const;
  const request = { client: clientId(self, 'ffffffff'), seq, ackedBelow: seq, command };
  return { taker: voters.indexOf(self), requests: [request] };
}

/** A lie that replaces some of the messages to its victims. */
const rewriteMessages =
  (
    edit: (message: PaxosMessage, state: Readonly<PaxosState>) => PaxosMessage,
    targetsOf = victimsOf,
  ): LieKind['begin'] =>
  (behaviour, liar) =>
    editSends(targetsOf(behaviour, liar), (message, to) => send(to, edit(message, liar.state)));

/** The lie that outbids every ballot starts a new one after this many steps. */
const stepsPerOutbid = 4;

const protocolLies: readonly LieKind[] = [
  defineLie(
    {
      id: paxosLie.breakPromise,
      attacks: 'votes',
      title: 'Break your promise',
      waitsFor: 'election',
    },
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
  defineLie(
    {
      id: paxosLie.hideVotes,
      attacks: 'elections',
      title: 'Hide what you have accepted',
      waitsFor: 'election',
    },
    'The next proposer overwrites a chosen value.',
    rewriteMessages((message) =>
      message.type === 'Promise' ? { ...message, count: 0, votes: [] } : message,
    ),
  ),
  defineLie(
    {
      id: paxosLie.forgeVote,
      attacks: 'elections',
      title: 'Report a vote that never was',
      waitsFor: 'election',
    },
    'The proposer must take it, so a command that nobody sent is chosen.',
    rewriteMessages((message, state) => {
      if (message.type !== 'Promise') return message;
      const slot = Math.max(message.slot, message.decidedUpTo + 1);
      const vote = { slot, ballot: message.ballot - 1, step: 0, value: forgedValue(state, slot) };
      return { ...message, count: 1, votes: [vote] };
    }),
  ),
  defineLie(
    {
      id: paxosLie.equivocate,
      attacks: 'proposals',
      title: 'Propose two values in one ballot',
      waitsFor: 'leading',
      targetsHalf: true,
    },
    'Acceptors hold different values for one ballot, and replicas can execute both.',
    rewriteMessages((message, state) => {
      if (message.type !== 'Accept') return message;
      return {
        ...message,
        values: message.values.map((_, i) => forgedValue(state, message.slot + i)),
      };
    }, equivocationVictims),
  ),
  defineLie(
    {
      id: paxosLie.forgeDecision,
      attacks: 'proposals',
      title: 'Say that your own command is decided',
      waitsFor: 'command',
      targetsHalf: true,
    },
    'Whoever hears it executes it.',
    (behaviour, liar) => {
      const victims = equivocationVictims(behaviour, liar);
      return (event, step) => {
        const { decidedUpTo } = liar.state;
        const effects = step(event);
        if (liar.state.decidedUpTo === decidedUpTo) return effects;
        const slot = liar.state.decidedUpTo + 1;
        const votes = [{ slot, ballot: 1, step: 0, value: forgedValue(liar.state, slot) }];
        return [
          ...effects,
          ...send<PaxosMessage, PaxosNote>(victims, { type: 'Decided', votes, decidedUpTo: slot }),
        ];
      };
    },
  ),
  defineLie(
    {
      id: paxosLie.outbidAll,
      attacks: 'elections',
      title: 'Outbid every ballot',
      waitsFor: 'message',
    },
    'Nothing wrong is chosen, but little or nothing else.',
    (behaviour, liar) => {
      const { state, voters, self } = liar;
      let steps = 0;
      let ballot = 0;
      return (event, step) => {
        const effects = step(event);
        const isRival =
          event.type === 'receive' && event.message.type === 'Prepare' && event.from !== self;
        if (++steps % stepsPerOutbid !== 0 && !isRival) return effects;
        const above = Math.max(ballot, ...state.promises.values());
        ballot = nextBallot(above, voters.indexOf(self), voters.length);
        const prepare = { type: 'Prepare', ballot, slot: state.decidedUpTo + 1 } as const;
        return [...effects, ...send<PaxosMessage, PaxosNote>(victimsOf(behaviour, liar), prepare)];
      };
    },
  ),
];

/** Any replica may report a decision. The liar reports one for the next slot. */
const tellTwoWords: LieKind = twoWordsLie(
  {
    id: paxosLie.twoWords,
    waitsFor: 'message',
    tellsWords: 'at once',
    forecast: () => `Each replica believes you, so the copies differ. ${oneLiarSufficesText}`,
  },
  // A replica that hears of a later decision asks for it.
  ({ decidedUpTo }): PaxosMessage => ({ type: 'Decided', votes: [], decidedUpTo: decidedUpTo + 1 }),
  (writes, { state, voters, self }) => {
    let isTold = false;
    return {
      check: () => 'arrived',
      lie(event, step) {
        const effects = [...step(event)];
        if (!isTold) {
          isTold = true;
          const slot = state.decidedUpTo + 1;
          const value = { taker: voters.indexOf(self), requests: [writes.first] };
          const votes = [{ slot, ballot: 1, step: 0, value }];
          effects.push({
            type: 'send',
            to: voters,
            message: { type: 'Decided', votes, decidedUpTo: slot },
          });
        }
        return tellBothWrites(effects, writes);
      },
    };
  },
);

/** Links authenticate the sender, so messages have no sender field to forge (K9). */
const messageMutator: Mutator<PaxosMessage> = {
  mutations(message, received) {
    const sameType = received.filter((other) => other.type === message.type);
    if (!('slot' in message)) return sameType;
    const slots = [message.slot + 1, Math.max(0, message.slot - 1)];
    return [...slots.map((slot) => ({ ...message, slot })), ...sameType];
  },
  withHugeView: (message) =>
    'ballot' in message ? { ...message, ballot: limits.integerMax } : message,
  forge: () => null,
  corruptState: (message) =>
    message.type === 'Snapshot' ? { ...message, data: message.data.replaceAll('1', '2') } : null,
};

export const paxosBehaviours = (proposers: Proposers): readonly LieKind[] => [
  ...protocolLies,
  tellTwoWords,
  ...genericBehaviours<PaxosMessage, PaxosState, PaxosNote>(messageMutator, proposers),
];
