/** The lies of a general. A liar can sign anything in its own name, and nothing in another's. */
import {
  accomplicesOf,
  splitAudience,
  editSends,
  equivocationVictims,
  send,
  victimsOf,
} from '#protocols/shared/byzantine/edits.ts';
import { genericLie } from '#protocols/shared/byzantine/lie-ids.ts';
import { timingLies } from '#protocols/shared/byzantine/timing.ts';
import { omissionLies } from '#protocols/shared/byzantine/omission.ts';
import { tamperingLies } from '#protocols/shared/byzantine/tampering.ts';
import type {
  Behaviour,
  BehaviourKind,
  LiarContext,
  ClusterCounts,
} from '#protocols/shared/checking/behaviour.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { oppositeBit } from '#protocols/shared/contract/instances.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import { toBeSigned } from '#protocols/shared/kit/signatures/signed.ts';
import type { GeneralsNote } from '../events.ts';
import type { OrderMessage } from '../messages.ts';
import { commander } from '../rules.ts';
import { roundTicks } from '../setting.ts';
import type { GeneralsState } from '../state.ts';
import { generalsLie } from './lie-ids.ts';

type LieKind = BehaviourKind<OrderMessage, GeneralsState, GeneralsNote>;
type Effects = Effect<OrderMessage, GeneralsNote>[];

/** A copy of `message` with changed fields. That invalidates the signatures of the other generals. */
function withFields(
  message: OrderMessage,
  self: ReplicaId,
  fields: Partial<Pick<OrderMessage, 'instance' | 'order'>>,
): OrderMessage {
  const chain = message.chain.map((statement) => {
    const body = { ...statement.body, ...fields };
    return statement.signer === self ? toBeSigned(self, body) : { ...statement, body };
  });
  return { ...message, ...fields, chain };
}

const oppositeOrder = (message: OrderMessage, self: ReplicaId): OrderMessage =>
  withFields(message, self, { order: oppositeBit(message.order) });

const forecastByTolerance = (ifTolerated: string) => (room: ClusterCounts) =>
  room.liarCount <= room.f
    ? ifTolerated
    : 'These generals are too few for so many liars: honest ones may act differently, disobey, or never decide.';

const sendBothOrders: LieKind['begin'] = (behaviour, liar) => {
  const victims = equivocationVictims(behaviour, liar);
  const accomplices = accomplicesOf(behaviour, liar);
  return editSends(liar.voters, (message, to) => {
    if (message.path.length > 1) return send(to, message);
    const [first, second] = splitAudience(to, victims, accomplices);
    return [...send(first, message), ...send(second, oppositeOrder(message, liar.self))] as Effects;
  });
};

/** Two traitors collude, so that only their victims get the opposite order (scenarios BGS5 and BGS8). */
const collude: LieKind['begin'] = (behaviour, liar) => {
  const { self, voters, state } = liar;
  const victims = equivocationVictims(behaviour, liar);
  const accomplices = accomplicesOf(behaviour, liar);
  if (state.general.self === commander) {
    return editSends(voters, (message, to) => {
      const second = state.isSigned ? accomplices : victims;
      const first = to.filter((id) => state.isSigned || !victims.includes(id));
      return [...send(first, message), ...send(second, oppositeOrder(message, self))] as Effects;
    });
  }
  return editSends(voters, (message, to) => {
    const [others, targets] = splitAudience(to, victims, []);
    if (!state.isSigned) {
      return [...send(others, message), ...send(targets, oppositeOrder(message, self))] as Effects;
    }
    const known = state.instances.find(({ number }) => number === message.instance)?.heard;
    return send(known?.[0]?.order === message.order ? to : targets, message);
  });
};

/** The generals that get no message: the chosen victims, or else the last m lieutenants, whom the others outvote. */
function omittedReceivers(
  behaviour: Behaviour,
  liar: LiarContext<OrderMessage, GeneralsState, GeneralsNote>,
): ReplicaId[] {
  const victims = victimsOf(behaviour, liar);
  const { n, m } = liar.state.general;
  return behaviour.to === null ? victims.slice(-Math.min(m, n - 2)) : victims;
}

const floodOrderCount = 20;

const lateSendTimer = 'byzantine late';

/** Delays each message to the victims by a random time, up to m + 2 rounds. */
const sendLate: LieKind['begin'] = (behaviour, liar) => {
  const round = roundTicks(liar.state);
  const delayed = new Map<string, Effects>();
  let count = 0;
  const edit = editSends<OrderMessage, GeneralsNote>(
    equivocationVictims(behaviour, liar),
    (message, to) => {
      const timer = `${lateSendTimer} ${count++ % 64}`;
      delayed.set(timer, send(to, message));
      const ticksMax = (liar.state.general.m + 2) * round;
      return [{ type: 'setTimer', timer, ticksMin: 1, ticksMax }];
    },
  );
  return (event, step) => {
    const due = event.type === 'timeout' ? delayed.get(event.timer) : undefined;
    return due ?? edit(event, step);
  };
};

const generalsLies: readonly LieKind[] = [
  {
    id: generalsLie.equivocate,
    attacks: 'proposals',
    title: 'As the commander, order some to attack and others to retreat',
    waitsFor: 'leading',
    targetsHalf: true,
    forecast: forecastByTolerance(
      'The lieutenants compare what they were told, and all do the same.',
    ),
    convictedBy: ['E1'],
    begin: sendBothOrders,
  },
  {
    id: generalsLie.relayOpposite,
    attacks: 'votes',
    title: 'As a lieutenant, report the opposite of what you were told',
    waitsFor: 'following',
    forecast: forecastByTolerance(
      'The honest reports outweigh an oral lie. A signed one is refused as forged.',
    ),
    convictedBy: [],
    begin: (behaviour, liar) =>
      editSends(victimsOf(behaviour, liar), (message, to) =>
        send(to, message.path.length > 1 ? oppositeOrder(message, liar.self) : message),
      ),
  },
  {
    id: generalsLie.sendToSome,
    attacks: 'network',
    title: 'Speak only to some',
    waitsFor: 'command',
    forecast: (room) =>
      forecastByTolerance(
        `Those you mark hear nothing from you. The lieutenants compare what they were told, and all do the same. But as the commander you must reach ${room.f + 1} lieutenants who pass it on, or one with signed orders. Otherwise nobody decides.`,
      )(room),
    convictedBy: [],
    begin: (behaviour, liar) => editSends(omittedReceivers(behaviour, liar), () => []),
  },
  {
    id: generalsLie.staySilent,
    attacks: 'network',
    title: 'Say nothing',
    waitsFor: 'command',
    forecast: forecastByTolerance(
      'A silent lieutenant changes nothing. If the commander is silent to all, nobody begins.',
    ),
    convictedBy: [],
    begin: (behaviour, liar) => editSends(victimsOf(behaviour, liar), () => []),
  },
  {
    id: generalsLie.collude,
    attacks: 'votes',
    title: 'With an accomplice, lead some to the other order',
    waitsFor: 'command',
    forecast: forecastByTolerance(
      'The honest generals have enough rounds to compare. All do the same.',
    ),
    convictedBy: ['E1'],
    begin: collude,
  },
  {
    id: generalsLie.sendEarly,
    attacks: 'proposals',
    title: 'Speak of the next order before it is given',
    waitsFor: 'command',
    forecast: forecastByTolerance(
      'One lieutenant cannot start the clocks of the others. The commander can: then all carry out that order early, or none does.',
    ),
    convictedBy: ['E1'],
    begin: (behaviour, liar) =>
      editSends(equivocationVictims(behaviour, liar), (message, to) => {
        const next = withFields(message, liar.self, { instance: message.instance + 1 });
        return [...send(to, message), ...send(to, next)] as Effects;
      }),
  },
  {
    id: generalsLie.sendLate,
    attacks: 'network',
    title: 'Tell some only later',
    waitsFor: 'command',
    forecast: forecastByTolerance(
      'What comes after its round counts as silence. All still do the same.',
    ),
    convictedBy: [],
    begin: sendLate,
  },
  {
    id: generalsLie.inventOrder,
    attacks: 'proposals',
    title: 'As a lieutenant, give the opposite order yourself',
    waitsFor: 'following',
    forecast: () => 'Everybody refuses it: an order must begin with the commander.',
    convictedBy: [],
    begin: (behaviour, { self, state, voters }) =>
      editSends(victimsOf(behaviour, { self, voters }), (message, to) => {
        if (message.path.length === 1) return send(to, message);
        const { instance, order } = oppositeOrder(message, self);
        const statement = toBeSigned(self, { kind: 'ORDER', instance, order, before: [] } as const);
        const chain = state.isSigned ? [statement] : [];
        return send(to, { ...message, order, path: [state.general.self], chain });
      }),
  },
  {
    id: generalsLie.floodOrders,
    attacks: 'proposals',
    title: `As the commander, first give some the next ${floodOrderCount} orders`,
    waitsFor: 'leading',
    forecast: forecastByTolerance(
      'A lieutenant begins only a few orders on your word alone. Each order is carried out by all, or by none.',
    ),
    convictedBy: ['E1'],
    begin: (behaviour, liar) =>
      editSends(
        equivocationVictims(behaviour, liar).slice(0, behaviour.to?.length ?? 1),
        (message, to) => {
          if (message.path.length > 1) return send(to, message);
          const flood = Array.from({ length: floodOrderCount }, (_, i) =>
            withFields(message, liar.self, { instance: message.instance + 1 + i }),
          );
          return [...flood, message].flatMap((order): Effects => send(to, order));
        },
      ),
  },
];

const genericLies = [...omissionLies, ...timingLies].filter(({ id }) =>
  [genericLie.replay, genericLie.flood, genericLie.crashMidMulticast].some((lie) => lie === id),
);

export const generalsLieCards = generalsLies.map(({ id }) => id);
export const behaviours = [
  ...generalsLies,
  ...(genericLies as readonly unknown[] as readonly LieKind[]),
  ...tamperingLies<OrderMessage, GeneralsState, GeneralsNote>(),
];
