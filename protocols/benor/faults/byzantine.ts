/** Byzantine behaviours (lies) for Ben-Or, and the generic ones that make sense without a leader and without clients. */
import {
  editSends,
  equivocationVictims,
  send,
  splitReceivers,
  victimsOf,
} from '#protocols/shared/byzantine/edits.ts';
import { genericLie } from '#protocols/shared/byzantine/lie-ids.ts';
import { genericBehaviours } from '#protocols/shared/byzantine/menu.ts';
import { forge, type Mutator } from '#protocols/shared/byzantine/mutator.ts';
import { tamperingLies } from '#protocols/shared/byzantine/tampering.ts';
import type { BehaviourKind, ClusterCounts } from '#protocols/shared/checking/behaviour.ts';
import { oppositeBit, type Bit } from '#protocols/shared/contract/instances.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { notYetSigned, toBeSigned } from '#protocols/shared/kit/signatures/signed.ts';
import type { BenOrNote } from '../events.ts';
import type { BenOrMessage, BenOrStatement, SignedMessage } from '../messages.ts';
import type { BenOrState } from '../state.ts';
import { benOrLie } from './lie-ids.ts';

type LieKind = BehaviourKind<BenOrMessage, BenOrState, BenOrNote>;

/** The message with these fields changed, signed again by its sender. */
function withFields(
  message: SignedMessage,
  fields: Partial<Record<'instance' | 'phase', number>> & { value?: Bit },
): SignedMessage {
  const { signer, body, signature } = message.statement;
  // Leave a message that another lie has forged: this replica cannot sign for the named signer.
  if (signature !== notYetSigned) return message;
  return { ...message, statement: toBeSigned(signer, { ...body, ...fields } as BenOrStatement) };
}

const forecastByTolerance = (ifTolerated: string, ifTooMany: string) => (room: ClusterCounts) =>
  room.liarCount <= room.f
    ? ifTolerated
    : `${ifTooMany} These thresholds tolerate ${['no liar', 'one liar', 'two liars'][room.f]}.`;

/** Equivocation: sends 0 to one half of the other replicas, and 1 to the other half. */
const equivocate =
  (type: SignedMessage['type']): LieKind['begin'] =>
  (behaviour, liar) => {
    const half = equivocationVictims(behaviour, liar);
    const others = victimsOf({ ...behaviour, to: null }, liar);
    return editSends<BenOrMessage, BenOrNote>(others, (message, to) => {
      if (message.type !== type) return send(to, message);
      const [targeted, rest] = splitReceivers(to, half);
      return [
        ...send<BenOrMessage, BenOrNote>(targeted, withFields(message, { value: 1 })),
        ...send<BenOrMessage, BenOrNote>(rest, withFields(message, { value: 0 })),
      ];
    });
  };

const benOrLies: readonly LieKind[] = [
  {
    id: benOrLie.equivocateReport,
    attacks: 'votes',
    title: 'Report tea to some, and soup to the others',
    waitsFor: 'command',
    forecast: forecastByTolerance(
      'Still only one value can be proposed. The others show each other your two reports.',
      'Both values can be proposed in one phase, and then both can be decided.',
    ),
    convictedBy: ['E2'],
    begin: equivocate('REPORT'),
  },
  {
    id: benOrLie.equivocateProposal,
    attacks: 'votes',
    title: 'Propose tea to some, and soup to the others',
    waitsFor: 'command',
    forecast: forecastByTolerance(
      'Nobody adopts a value for liars alone. The others show each other your two proposals.',
      'Each half can adopt what you tell it, even after a decision.',
    ),
    convictedBy: ['E2'],
    begin: equivocate('PROPOSAL'),
  },
  {
    id: benOrLie.proposeWithoutQuorum,
    attacks: 'votes',
    title: 'Propose your own input without a majority',
    waitsFor: 'command',
    forecast: forecastByTolerance(
      'Nobody adopts a value for liars alone. Nobody can prove what you heard.',
      'The others can adopt your value, even after a decision for the other one.',
    ),
    convictedBy: [],
    begin: (behaviour, liar) =>
      editSends(victimsOf(behaviour, liar), (message, to) => {
        const value = liar.state.series.open.input;
        const isChanged = message.type === 'PROPOSAL' && value !== null;
        return send(to, isChanged ? withFields(message, { value }) : message);
      }),
  },
  {
    id: benOrLie.biasCoin,
    attacks: 'votes',
    title: 'Load your coin: it always shows your input',
    waitsFor: 'nothing',
    forecast: () => 'Nothing false is decided, but it may take longer. Nobody can prove it.',
    convictedBy: [],
    begin: (_, liar) => (event, step) => {
      const value = liar.state.series.open.input;
      const isLoaded = event.type === 'answer' && value !== null;
      return step(isLoaded ? { type: 'answer', answer: { type: 'flipped', value } } : event);
    },
  },
  {
    id: benOrLie.forgeDecision,
    attacks: 'votes',
    title: 'Announce your own input as the decision',
    waitsFor: 'command',
    forecast: forecastByTolerance(
      'Nobody believes it: that takes f + 1 announcements.',
      'The others can believe it, even if another value is decided.',
    ),
    convictedBy: [],
    begin: (behaviour, liar) =>
      editSends(victimsOf(behaviour, liar), (message, to) => {
        if (message.type === 'DECIDED') return [];
        const { instance, input: value } = liar.state.series.open;
        if (message.type !== 'REPORT' || value === null) return send(to, message);
        const statement = toBeSigned(liar.self, { kind: 'DECIDED', instance, value } as const);
        const announcement: BenOrMessage = { type: 'DECIDED', statement, saw: [] };
        return [announcement, message].flatMap((outgoing) => send(to, outgoing));
      }),
  },
];

const mutator: Mutator<BenOrMessage> = {
  mutations(message) {
    if (message.type === 'STATUS')
      return [
        { ...message, instance: 0 },
        { ...message, phase: 1 },
      ];
    const { body } = message.statement;
    const others = [{ value: oppositeBit(body.value ?? 0) }, { instance: body.instance + 1 }];
    const phases = 'phase' in body ? [body.phase + 1, Math.max(0, body.phase - 1)] : [];
    const all = [...others, ...phases.map((phase) => ({ phase }))];
    return all.map((fields) => withFields(message, fields));
  },
  withHugeView(message) {
    const hugeNumber = limits.integerMax - 2;
    if (message.type === 'STATUS') return { ...message, phase: hugeNumber };
    return withFields(
      message,
      message.type === 'DECIDED' ? { instance: hugeNumber } : { phase: hugeNumber },
    );
  },
  forge,
  corruptState: () => null,
};

/** The generic lies that Ben-Or offers, with forecasts adapted to this protocol. */
const genericForecasts: Readonly<Record<string, LieKind['forecast'] | null>> = {
  [genericLie.silentToAll]: ({ n, liarCount }) =>
    `It counts as crashed: ${n - liarCount} of ${n} still answer.`,
  [genericLie.silentToSome]: () => 'The replicas that it ignores count the votes of others.',
  [genericLie.delay]: () =>
    'Nothing false is decided. The others wait for you only if they need your votes.',
  [genericLie.replay]: null,
  [genericLie.impersonate]: null,
  [genericLie.malformed]: null,
  [genericLie.twin]: forecastByTolerance(
    'Each half hears other votes, which is safe.',
    'Honest replicas can decide differently.',
  ),
  [genericLie.amnesia]: forecastByTolerance(
    'It may vote twice, which is safe.',
    'It may vote twice, and undo a decision.',
  ),
  [genericLie.flood]: null,
  [genericLie.hugeNumber]: forecastByTolerance(
    'Nobody moves for one replica.',
    'The others can skip to its instance.',
  ),
  [genericLie.crashMidMulticast]: null,
  [genericLie.mutate]: null,
};

export const behaviours: readonly LieKind[] = [
  ...benOrLies,
  ...genericBehaviours<BenOrMessage, BenOrState, BenOrNote>(mutator)
    .filter(({ id }) => id in genericForecasts)
    .map((kind) => ({ ...kind, forecast: genericForecasts[kind.id] ?? kind.forecast })),
  ...tamperingLies<BenOrMessage, BenOrState, BenOrNote>(),
];
