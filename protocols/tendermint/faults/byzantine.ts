/** The lies (Byzantine behaviours) that a Tendermint replica can be given. */
import {
  accomplicesOf,
  splitAudience,
  editSends,
  equivocationVictims,
  send,
  victimsOf,
} from '#protocols/shared/byzantine/edits.ts';
import { genericLie } from '#protocols/shared/byzantine/lie-ids.ts';
import { sybilLies } from '#protocols/shared/byzantine/sybil.ts';
import { genericBehaviours } from '#protocols/shared/byzantine/menu.ts';
import { forge, isOwnStatement, type Mutator } from '#protocols/shared/byzantine/mutator.ts';
import {
  conflictingBatch,
  awaitTwoCommands,
  comparisonText,
} from '#protocols/shared/byzantine/two-commands.ts';
import { fakeDigest, doubleVoteLie } from '#protocols/shared/byzantine/two-votes.ts';
import { proposeOrVoteTwice, withSecondWrite } from '#protocols/shared/byzantine/two-words.ts';
import { tamperingLies } from '#protocols/shared/byzantine/tampering.ts';
import type { BehaviourKind, LiarContext } from '#protocols/shared/checking/behaviour.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Event } from '#protocols/shared/contract/replica.ts';
import { type Batch, firstBatch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { toBeSigned } from '#protocols/shared/kit/signatures/signed.ts';
import { digestOf } from '#protocols/shared/slots/messages.ts';
import { corruptState } from '#protocols/shared/slots/faults.ts';
import type { TendermintNote } from '../events.ts';
import type { RoundStatement, TendermintMessage, Vote } from '../messages.ts';
import { proposerOf } from '../rules.ts';
import type { TendermintEffect, TendermintState } from '../state.ts';
import { tendermintLie } from './lie-ids.ts';

type LieKind = BehaviourKind<TendermintMessage, TendermintState, TendermintNote>;
type Liar = LiarContext<TendermintMessage, TendermintState, TendermintNote>;
type ProposalMessage = Extract<TendermintMessage, { type: 'PROPOSAL' }>;
type SendEditor = (message: TendermintMessage, to: readonly ReplicaId[]) => TendermintEffect[];

const sendTo: (to: readonly ReplicaId[], message: TendermintMessage) => TendermintEffect[] = send;

function bodyOf(message: TendermintMessage): RoundStatement | null {
  return 'statement' in message && message.type !== 'CHECKPOINT' ? message.statement.body : null;
}

/** `message` with a changed body, not signed yet. The host signs only this body, with the liar's key. */
function withBody(message: TendermintMessage, change: Partial<RoundStatement>): TendermintMessage {
  if (!('statement' in message)) return message;
  const { signer, body } = message.statement;
  return { ...message, statement: toBeSigned(signer, { ...body, ...change }) } as TendermintMessage;
}

const mutator: Mutator<TendermintMessage> = {
  mutations(message, received, self) {
    const body = bodyOf(message);
    if (!body || !isOwnStatement(message, self)) return [];
    const { kind, height, round } = body;
    const changes: Partial<RoundStatement>[] = [
      { round: round + 1 },
      { round: Math.max(0, round - 1) },
      { height: height + 1 },
    ];
    if (kind !== 'PRECOMMIT') changes.push({ validRound: Math.max(0, round - 1) });
    if (kind !== 'PROPOSAL') changes.push({ digest: null });
    for (const other of received.map(bodyOf))
      if (other?.digest) changes.push({ digest: other.digest });
    return changes.map((change) => withBody(message, change));
  },
  withHugeView: (message, self) =>
    bodyOf(message) && isOwnStatement(message, self)
      ? withBody(message, { round: limits.integerMax })
      : message,
  forge,
  corruptState,
};

const isProposal = (message: TendermintMessage, { self }: Liar): message is ProposalMessage =>
  message.type === 'PROPOSAL' && isOwnStatement(message, self);

/** A copy of the proposal with a new value for the same round. */
function withBatch(message: ProposalMessage, batch: Batch): TendermintMessage {
  return withBody({ ...message, batch }, { digest: digestOf(batch), validRound: null, proof: [] });
}

function voteMessage(self: ReplicaId, body: Vote): TendermintMessage {
  if (body.kind === 'PREVOTE') return { type: body.kind, statement: toBeSigned(self, body) };
  return { type: body.kind, statement: toBeSigned(self, body), proof: [] };
}

const asNilVote = (vote: Vote): Vote =>
  vote.kind === 'PREVOTE' ? { ...vote, digest: null, validRound: null } : { ...vote, digest: null };

/** The vote that `event` delivers, if its sender also signed it; otherwise `null`. */
function voteIn(event: Event<TendermintMessage>): { from: ReplicaId; vote: Vote } | null {
  if (event.type !== 'receive' || !isOwnStatement(event.message, event.from)) return null;
  const vote = bodyOf(event.message);
  return vote && vote.kind !== 'PROPOSAL' ? { from: event.from, vote } : null;
}

/** Returns a function that tells whether a key is new. Without it, two liars would answer each other for ever. */
function duplicateFilter(): (key: string) => boolean {
  const keys = new Set<string>();
  return (key) => {
    if (keys.size >= limits.statementsWatchedMax) keys.clear();
    if (keys.has(key)) return false;
    keys.add(key);
    return true;
  };
}

/** A lie that only changes the messages that the liar sends to its targets. */
function sendEditingLie(
  description: Omit<LieKind, 'begin'>,
  targetsOf: typeof victimsOf,
  edit: (liar: Liar) => SendEditor,
): LieKind {
  return {
    ...description,
    begin: (behaviour, liar) => editSends(targetsOf(behaviour, liar), edit(liar)),
  };
}

const equivocate: LieKind = {
  id: tendermintLie.equivocate,
  attacks: 'proposals',
  title: 'When it is your turn, send two conflicting proposals',
  waitsFor: 'leading',
  forecast: ({ f, liarCount }) =>
    liarCount <= f
      ? `At most one version wins. ${comparisonText}`
      : 'With accomplices that vote for both, honest replicas decide differently: a fork.',
  convictedBy: ['E1'],
  begin(behaviour, liar) {
    const victims = equivocationVictims(behaviour, liar);
    const accomplices = accomplicesOf(behaviour, liar);
    const { state, timing, self } = liar;
    const isIdle = (): boolean =>
      proposerOf(state.currentHeight.n, 0, liar) === self && state.requests.size === 0;
    const awaitCommands = awaitTwoCommands<TendermintMessage, TendermintNote>(timing, isIdle);
    return (event, step) =>
      awaitCommands(event, step).flatMap((effect) => {
        if (effect.type !== 'send' || !isProposal(effect.message, liar)) return [effect];
        const other = withBatch(
          effect.message,
          conflictingBatch(effect.message.batch, state.requests.roundRobin()),
        );
        const [first, second] = splitAudience(effect.to, victims, accomplices);
        return [...sendTo(first, effect.message), ...sendTo(second, other)];
      });
  },
};

/** Answers each victim's vote with the same vote. A liar without accomplices then votes nil as well. */
function voteForBoth(id: string, kind: Vote['kind'], title: string): LieKind {
  return {
    id,
    attacks: 'votes',
    title,
    waitsFor: 'command',
    forecast: ({ f, liarCount }) =>
      liarCount <= f
        ? 'Each replica counts only the first vote. The second one convicts the liar.'
        : 'With two proposals, and both votes for both sides: a fork.',
    convictedBy: ['E2'],
    begin(behaviour, liar) {
      const victims = victimsOf(
        { ...behaviour, to: behaviour.with.length > 0 ? null : behaviour.to },
        liar,
      );
      const withholdVotes = editSends<TendermintMessage, TendermintNote>(victims, (message, to) =>
        message.type === kind || message.type === 'RELAY' || message.type === 'DECISION'
          ? []
          : sendTo(to, message),
      );
      const isNew = duplicateFilter();
      return (event, step) => {
        const effects = withholdVotes(event, step);
        const { from, vote } = voteIn(event) ?? {};
        if (!from || vote?.kind !== kind) return effects;
        if (!victims.includes(from)) return effects;
        if (!isNew(from + JSON.stringify(vote))) return effects;
        const votes =
          behaviour.with.length > 0 || vote.digest === null ? [vote] : [vote, asNilVote(vote)];
        return [
          ...effects,
          ...votes.flatMap((copy) => sendTo([from], voteMessage(liar.self, copy))),
        ];
      };
    },
  };
}

/**
 * The liar drops its lock, and shows the victims nothing but its votes. After its own replica has decided, it votes with
 * the victims in the rounds that it has not voted in. So it never votes twice in a round.
 */
const forgetLock: LieKind = {
  id: tendermintLie.amnesia,
  attacks: 'votes',
  title: 'Forget your lock',
  waitsFor: 'command',
  forecast: ({ f, liarCount }) =>
    liarCount <= f
      ? 'Nothing changes until a round fails. Then the honest locks hold. There is a proof only if you vote against your lock.'
      : 'If the victims are cut off from the others, they decide another value in a later round: a fork.',
  convictedBy: ['E14'],
  begin(behaviour, liar) {
    const { state, self } = liar;
    const victims = equivocationVictims(behaviour, liar);
    const accomplices = accomplicesOf(behaviour, liar);
    const targets = victims.filter((id) => !accomplices.includes(id));
    const isFirst = duplicateFilter();
    const voteKey = ({ kind, height, round }: RoundStatement): string =>
      `${kind} ${height} ${round}`;
    const sendOnlyVotes = editSends<TendermintMessage, TendermintNote>(targets, (message, to) => {
      const body = bodyOf(message);
      if (body && body.kind !== 'PROPOSAL') isFirst(voteKey(body));
      return message.type === 'PREVOTE' || message.type === 'PRECOMMIT' ? sendTo(to, message) : [];
    });
    return (event, step) => {
      state.currentHeight.locked = null;
      const effects = sendOnlyVotes(event, step);
      const { from, vote } = voteIn(event) ?? {};
      if (!from || !vote) return effects;
      if (!targets.includes(from) || vote.height > state.executed) return effects;
      return isFirst(voteKey(vote))
        ? [...effects, ...sendTo(targets, voteMessage(self, vote))]
        : effects;
    };
  },
};

const ignoreValidValue = sendEditingLie(
  {
    id: tendermintLie.ignoreValidValue,
    attacks: 'proposals',
    title: 'Propose a new value instead of the valid one',
    waitsFor: 'timeout',
    forecast: () =>
      'Locked replicas prevote nil, which costs a round. It breaks no rule that others can check.',
    convictedBy: [],
  },
  (behaviour, liar) => victimsOf({ ...behaviour, to: null }, liar),
  (liar) => (message, to) => {
    const isReproposal = isProposal(message, liar) && message.statement.body.validRound !== null;
    return sendTo(
      to,
      isReproposal ? withBatch(message, firstBatch(liar.state.requests.roundRobin())) : message,
    );
  },
);

/** In each round only one replica gets the liar's prevote, and none gets its precommit. */
const hiddenLockLie = sendEditingLie(
  {
    id: tendermintLie.hiddenLock,
    attacks: 'votes',
    title: 'Help only one replica to lock',
    waitsFor: 'command',
    forecast: () =>
      'If its vote is needed, one replica locks alone. That replica hands its proof on, so the lock stays no secret.',
    convictedBy: [],
  },
  victimsOf,
  (liar) => (message, to) => {
    if (message.type === 'PRECOMMIT' || message.type === 'RELAY') return [];
    if (message.type !== 'PREVOTE') return sendTo(to, message);
    const { height, round } = message.statement.body;
    return sendTo(
      to.filter((id) => id === proposerOf(height, round + 2, liar)),
      message,
    );
  },
);

const silentProposer = sendEditingLie(
  {
    id: tendermintLie.silentProposer,
    attacks: 'proposals',
    title: 'When it is your turn, propose nothing',
    waitsFor: 'leading',
    forecast: () =>
      'The others wait, vote nil twice, and the next replica proposes. Nobody can prove silence.',
    convictedBy: [],
  },
  victimsOf,
  (liar) => (message, to) => (isProposal(message, liar) ? [] : sendTo(to, message)),
);

const voteFarAhead = sendEditingLie(
  {
    id: tendermintLie.farRounds,
    attacks: 'elections',
    title: 'Vote in rounds far ahead',
    waitsFor: 'command',
    forecast: ({ f, liarCount }) =>
      liarCount <= f
        ? `Nobody follows: it takes ${f + 1} replicas in a later round.`
        : 'The others follow into rounds with long timers.',
    convictedBy: [],
  },
  victimsOf,
  ({ self }) =>
    (message, to) => {
      if (message.type !== 'PREVOTE') return sendTo(to, message);
      const { body } = message.statement;
      const futureVotes = [5, 1_000].map((ahead) =>
        voteMessage(self, asNilVote({ ...body, round: body.round + ahead })),
      );
      return [...futureVotes, message].flatMap((copy) => sendTo(to, copy));
    },
);

const claimFalseProof = sendEditingLie(
  {
    id: tendermintLie.falseProof,
    attacks: 'proposals',
    title: 'When you propose, claim a proof that you lack',
    waitsFor: 'leading',
    forecast: () =>
      'The others check the proof and prevote nil. The signed proposal convicts the liar.',
    convictedBy: ['E15'],
  },
  victimsOf,
  (liar) => (message, to) => {
    if (!isProposal(message, liar)) return sendTo(to, message);
    const validRound = Math.max(0, message.statement.body.round - 1);
    return sendTo(to, withBody(message, { validRound, proof: [] }));
  },
);

/** The liar sends a second prevote, for an invented value. After a failed round, that also violates its lock. */
const voteTwice: LieKind = doubleVoteLie(
  tendermintLie.voteTwice,
  ['E2', 'E14'],
  (message, { self }) => {
    if (message.type !== 'PREVOTE' || !isOwnStatement(message, self)) return null;
    const { digest } = message.statement.body;
    if (digest === null) return null;
    return withBody(message, { digest: fakeDigest(digest), validRound: null });
  },
);

const tellTwoWords: LieKind = proposeOrVoteTwice(
  { id: tendermintLie.twoWords, convictedBy: ['E1', 'E2', 'E14'] },
  {
    leads(liar) {
      const { n, round, said } = liar.state.currentHeight;
      // A proposer that has proposed has used its turn, so the next one must hear of the write.
      return proposerOf(n, round, liar) === liar.self && !said.PROPOSAL;
    },
    isProposal,
    secondVersion(message, writes, liar) {
      if (isProposal(message, liar)) {
        const batch = withSecondWrite(message.batch, writes);
        return batch && withBatch(message, batch);
      }
      if (message.type !== 'PREVOTE' || !isOwnStatement(message, liar.self)) return null;
      const { digest } = message.statement.body;
      const batch = digest && withSecondWrite(liar.state.currentHeight.batches.get(digest), writes);
      return batch ? withBody(message, { digest: digestOf(batch), validRound: null }) : null;
    },
  },
);

/** Lies that colluding replicas combine: for forks in one round or across rounds, for hidden locks, and as twins. */
export const lieCombos: readonly (readonly string[])[] = [
  [tendermintLie.equivocate, tendermintLie.prevoteForBoth, tendermintLie.precommitForBoth],
  [tendermintLie.amnesia],
  [tendermintLie.amnesia, tendermintLie.ignoreValidValue],
  [tendermintLie.prevoteForBoth, tendermintLie.hiddenLock],
  [genericLie.twin],
];

export const behaviours: readonly LieKind[] = [
  equivocate,
  voteForBoth(tendermintLie.prevoteForBoth, 'PREVOTE', 'Prevote for both sides'),
  voteForBoth(tendermintLie.precommitForBoth, 'PRECOMMIT', 'Precommit for both sides'),
  forgetLock,
  ignoreValidValue,
  hiddenLockLie,
  silentProposer,
  voteFarAhead,
  claimFalseProof,
  voteTwice,
  tellTwoWords,
  ...genericBehaviours<TendermintMessage, TendermintState, TendermintNote>(
    mutator,
    'rotating leaders',
  ),
  ...tamperingLies<TendermintMessage, TendermintState, TendermintNote>(),
  ...sybilLies<TendermintMessage, TendermintState, TendermintNote>(),
];
