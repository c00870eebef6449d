/** The lies (Byzantine behaviours) that a replica of the common-coin agreement can be given. */
import {
  editSends,
  equivocationVictims,
  send as sendAny,
  victimsOf,
} from '#protocols/shared/byzantine/edits.ts';
import { genericLie } from '#protocols/shared/byzantine/lie-ids.ts';
import { forge, type Mutator } from '#protocols/shared/byzantine/mutator.ts';
import { timingLies } from '#protocols/shared/byzantine/timing.ts';
import { omissionLies } from '#protocols/shared/byzantine/omission.ts';
import { twinLies } from '#protocols/shared/byzantine/twin.ts';
import { contentLies } from '#protocols/shared/byzantine/content.ts';
import { tamperingLies } from '#protocols/shared/byzantine/tampering.ts';
import type { BehaviourKind, ClusterCounts } from '#protocols/shared/checking/behaviour.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { oppositeBit, type Bit } from '#protocols/shared/contract/instances.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { messageOf, type AgreementStatement } from '#protocols/shared/kit/agreement/messages.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { sharesNeeded, type CoinName } from '#protocols/shared/kit/signatures/threshold.ts';
import type { CoinNote } from '../events.ts';
import type { CoinMessage } from '../messages.ts';
import type { CoinEffect } from '../replica.ts';
import type { CoinState } from '../state.ts';
import { coinLie } from './lie-ids.ts';

type LieKind = BehaviourKind<CoinMessage, CoinState, CoinNote>;

const send = sendAny<CoinMessage, CoinNote>;

/** A well-formed but invalid coin share: the generator of the group. */
const invalidShare =
  '97f1d3a73197d7942695638c4fa9ac0fc3688c4f9774b905a14e3a3f171bac586c55e83ff97a1aeffb3af00adb22c6bb';

/** A copy of the vote with the opposite value. A coin share is returned unchanged. */
function oppositeVote(body: AgreementStatement): AgreementStatement {
  if (body.kind === 'CONF') return { ...body, values: [oppositeBit(body.values[0] ?? 0)] };
  return body.kind === 'COIN' ? body : { ...body, value: oppositeBit(body.value) };
}

const forecastByTolerance = (ifTolerated: string, ifTooMany: string) => (room: ClusterCounts) =>
  room.liarCount <= room.f ? ifTolerated : ifTooMany;

const voteBothValues: LieKind = {
  id: coinLie.bothValues,
  attacks: 'votes',
  title: 'Speak for tea and for soup',
  waitsFor: 'command',
  forecast: forecastByTolerance(
    'Nobody passes on a value that only liars name. Honest replicas send both too, so it proves nothing.',
    'The liars are f + 1: a value that no honest replica wants can be decided.',
  ),
  convictedBy: [],
  begin: (behaviour, liar) =>
    editSends(victimsOf(behaviour, liar), (message, to) => {
      if (message.type !== 'BVAL') return send(to, message);
      return [
        ...send(to, message),
        ...send(to, messageOf(liar.self, oppositeVote(message.statement.body))),
      ];
    }),
};

const equivocateVotes: LieKind = {
  id: coinLie.splitVotes,
  attacks: 'votes',
  title: 'Vote tea for some, and soup for the others',
  waitsFor: 'command',
  forecast: forecastByTolerance(
    'Only one value can stand alone in a round. A replica that sees both votes convicts it.',
    'Honest replicas can decide different values.',
  ),
  convictedBy: ['E2'],
  begin: (behaviour, liar) =>
    editSends(equivocationVictims(behaviour, liar), (message, to) => {
      if (message.type === 'AGAIN' || message.type === 'BVAL') return send(to, message);
      const other = messageOf(liar.self, oppositeVote(message.statement.body));
      // Nobody relays votes, so one victim gets both. The true vote comes too late to count, but proves equivocation.
      return [...send(to, other), ...send(to.slice(0, 1), message)];
    }),
};

const sendFalseShare: LieKind = {
  id: coinLie.falseShare,
  attacks: 'votes',
  title: 'Give a false share of the coin',
  waitsFor: 'command',
  forecast: () =>
    'A replica that combines it gets no valid signature, names the liar, and takes another share.',
  convictedBy: ['E17'],
  begin: (behaviour, liar) =>
    editSends(victimsOf(behaviour, liar), (message, to) => {
      if (message.type !== 'COIN') return send(to, message);
      return send(to, { ...message, statement: { ...message.statement, share: invalidShare } });
    }),
};

const withholdShare: LieKind = {
  id: coinLie.withholdShare,
  attacks: 'votes',
  title: 'Keep your share of the coin',
  waitsFor: 'command',
  forecast: () => 'It does no harm: the shares of f + 1 honest replicas open the coin.',
  convictedBy: [],
  begin: (behaviour, liar) =>
    editSends(victimsOf(behaviour, liar), (message, to) =>
      message.type === 'COIN' ? [] : send(to, message),
    ),
};

/** The Byzantine replica's part in the attack on the coin. The network's part is in `attack.ts` (CCS1). */
const peekAtCoin: LieKind = {
  id: coinLie.peekAtCoin,
  attacks: 'votes',
  title: 'Look at the coin first, then push the other value',
  waitsFor: 'command',
  forecast: () =>
    'With CONF it comes too late. Without CONF it prevents every decision, but only if it also orders all messages.',
  convictedBy: ['E2'],
  begin(behaviour, liar) {
    const { self, voters } = liar;
    const victims = equivocationVictims(behaviour, liar);
    const others = voters.filter((id) => id !== self && !victims.includes(id));
    /** The coin shares that the liar has received in the newest rounds. */
    const rounds = new BoundedMap<string, Map<ReplicaId, Signed<CoinName>>>(limits.roundsAheadMax);
    const sendAll = (to: readonly ReplicaId[], ...bodies: AgreementStatement[]) =>
      bodies.flatMap((body): CoinEffect[] => send(to, messageOf(self, body)));
    const votes = (
      { instance, round }: CoinName,
      value: Bit,
      values: Bit[],
    ): AgreementStatement[] => [
      { kind: 'AUX', instance, round, value },
      { kind: 'CONF', instance, round, values },
    ];
    const reactTo = (statement: Signed<AgreementStatement>): CoinEffect[] => {
      const { instance, round, kind } = statement.body;
      const name = { kind: 'COIN', instance, round } as const;
      const known = rounds.get(`${instance} ${round}`);
      const shares = known ?? new Map<ReplicaId, Signed<CoinName>>();
      rounds.set(`${instance} ${round}`, shares);
      const isNew = kind === 'COIN' && !shares.has(statement.signer);
      if (isNew) shares.set(statement.signer, statement as Signed<CoinName>);
      if (isNew && shares.size === sharesNeeded(voters.length)) {
        return [{ type: 'ask', job: { type: 'coin', shares: [...shares.values()] } }];
      }
      if (known) return [];
      const bvals = ([0, 1] as const).map((value) => ({ ...name, kind: 'BVAL' as const, value }));
      return [
        ...sendAll([...others, ...victims], ...bvals),
        ...sendAll(others, ...votes(name, 0, [0, 1])),
        ...sendAll([self], name),
      ];
    };
    const withholdVotes = editSends<CoinMessage, CoinNote>([...others, ...victims], (message, to) =>
      message.type === 'AGAIN' ? send(to, message) : [],
    );
    return (event, step) => {
      const effects = withholdVotes(event, step);
      if (event.type === 'answer' && event.answer.type === 'coin') {
        const other = oppositeBit(event.answer.coin);
        return [...effects, ...sendAll(victims, ...votes(event.answer.body, other, [other]))];
      }
      if (event.type !== 'receive' || event.message.type === 'AGAIN') return effects;
      if (event.message.type === 'DECIDED') return effects;
      return [...effects, ...reactTo(event.message.statement)];
    };
  },
};

const claimFalseDecision: LieKind = {
  id: coinLie.falseDecision,
  attacks: 'votes',
  title: 'Claim that the other value is decided',
  waitsFor: 'command',
  forecast: forecastByTolerance(
    'Nobody believes fewer than f + 1 such claims.',
    'The honest replicas believe the liars.',
  ),
  convictedBy: ['E2'],
  begin: (behaviour, liar) =>
    editSends(victimsOf(behaviour, liar), (message, to) => {
      if (message.type !== 'BVAL') return send(to, message);
      const claim = oppositeVote({ ...message.statement.body, kind: 'DECIDED' });
      return [...send(to, message), ...send(to, messageOf(liar.self, claim))];
    }),
};

const mutator: Mutator<CoinMessage> = {
  mutations(message, received, self) {
    if (message.type === 'AGAIN') return [{ ...message, instance: 0 }];
    const { body } = message.statement;
    const { instance, round } = body;
    const bodies = [
      oppositeVote(body),
      { ...body, round: round + 1 },
      { ...body, round: Math.max(1, round - 1) },
      { ...body, instance: instance + 1 },
    ];
    return [...bodies.map((mutated) => messageOf(self, mutated)), ...received.slice(-1)];
  },
  withHugeView: (message, self) =>
    message.type === 'AGAIN'
      ? { ...message, instance: limits.integerMax }
      : messageOf(self, { ...message.statement.body, round: limits.integerMax }),
  forge,
  corruptState: () => null,
};

const genericLies = [
  ...omissionLies,
  ...timingLies,
  ...contentLies(mutator as Mutator<unknown>),
  ...twinLies,
];

export const behaviours: readonly LieKind[] = [
  voteBothValues,
  equivocateVotes,
  sendFalseShare,
  withholdShare,
  peekAtCoin,
  claimFalseDecision,
  // This protocol has no state transfer, so the lie that corrupts one is left out.
  ...(genericLies.filter(({ id }) => id !== genericLie.corruptState) as LieKind[]),
  ...tamperingLies<CoinMessage, CoinState, CoinNote>(),
];
