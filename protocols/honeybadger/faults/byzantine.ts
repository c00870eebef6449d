/** The lies (Byzantine behaviours) that a HoneyBadger replica can be given. */
import { forgedCommand } from '#protocols/shared/contract/service/forged-command.ts';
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
import { tamperingLies } from '#protocols/shared/byzantine/tampering.ts';
import { comparisonText } from '#protocols/shared/byzantine/two-commands.ts';
import {
  bftForecast,
  signedTwoWordsLie,
  withSecondWrite,
} from '#protocols/shared/byzantine/two-words.ts';
import type { BehaviourKind, LiarContext, Lie } from '#protocols/shared/checking/behaviour.ts';
import type { SignedRequest } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Effect, HostJob } from '#protocols/shared/contract/replica.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { notYetSigned, type Signed } from '#protocols/shared/kit/signatures/signed.ts';
import type { BadgerNote } from '../events.ts';
import { type BadgerMessage, digestOfPayload, type Payload } from '../messages.ts';
import { type BadgerState, ownIndex, proposalAt } from '../state.ts';
import { badgerLie } from './lie-ids.ts';

type LieKind = BehaviourKind<BadgerMessage, BadgerState, BadgerNote>;
type BadgerEffect = Effect<BadgerMessage, BadgerNote>;
type Liar = LiarContext<BadgerMessage, BadgerState, BadgerNote>;

/** `message` with these fields of its body changed, not signed yet. */
function withBody(message: BadgerMessage, change: object): BadgerMessage {
  if (!('statement' in message)) return message;
  const { statement } = message;
  const body = { ...statement.body, ...change };
  return {
    ...message,
    statement: { ...statement, body, signature: notYetSigned },
  } as BadgerMessage;
}

/** The opposite vote in an agreement; `null` for other messages. */
function oppositeVote(message: BadgerMessage): BadgerMessage | null {
  const body = 'statement' in message ? message.statement.body : {};
  if ('value' in body) return withBody(message, { value: body.value === 1 ? 0 : 1 });
  if (message.type !== 'CONF') return null;
  return withBody(message, { values: message.statement.body.values.includes(0) ? [1] : [0] });
}

const mutator: Mutator<BadgerMessage> = {
  mutations(message, received, self) {
    if (!('statement' in message) || !isOwnStatement(message, self)) return [];
    const { body } = message.statement;
    if ('instance' in body) {
      const renumbered = [{ round: body.round + 1 }, { instance: body.instance + 1 }];
      return [
        oppositeVote(message) ?? message,
        ...renumbered.map((change) => withBody(message, change)),
      ];
    }
    const withOtherDigest = received.flatMap((other) =>
      other.type === 'ECHO' ? withBody(message, { digest: other.statement.body.digest }) : [],
    );
    return [withBody(message, { n: body.n + 1 }), ...withOtherDigest];
  },
  withHugeView(message, self) {
    if (!('statement' in message) || !isOwnStatement(message, self)) return message;
    const field = 'round' in message.statement.body ? 'round' : 'n';
    return withBody(message, { [field]: limits.integerMax });
  },
  forge,
  corruptState(message) {
    if (message.type === 'EXECUTED') return { ...message, requests: message.requests.slice(1) };
    if (message.type === 'DATA') return { ...message, data: message.data.replaceAll('1', '2') };
    return message.type === 'STATE' ? { ...message, pieces: message.pieces.toReversed() } : null;
  },
};

/** A VAL, ECHO or READY of the liar's own broadcast, as it would be with another batch; `null` for other messages. */
function withBatch(message: BadgerMessage, { state }: Liar, other: (payload: Payload) => Payload) {
  if (message.type !== 'VAL' && message.type !== 'ECHO' && message.type !== 'READY') return null;
  const { body } = message.statement;
  const ownBatch = body.proposer === ownIndex(state) ? proposalAt(state, body)?.echoedBatch : null;
  if (!ownBatch || !isOwnStatement(message, state.self)) return null;
  const payload = other(ownBatch.payload);
  const changed = withBody(message, { digest: digestOfPayload(payload) });
  return message.type === 'VAL' ? { ...changed, payload } : changed;
}

const garbageCiphertext = 'bad0'.repeat(64);

/** Equivocates: the victims get a changed version of each message that has one. Accomplices get both versions. */
function equivocateWith(
  other: (message: BadgerMessage, liar: Liar) => BadgerMessage | null,
): LieKind['begin'] {
  return (behaviour, liar) => {
    const victims = equivocationVictims(behaviour, liar);
    const accomplices = accomplicesOf(behaviour, liar);
    const others = liar.voters.filter((id) => id !== liar.self);
    return editSends<BadgerMessage, BadgerNote>(others, (message, to) => {
      const changed = isOwnStatement(message, liar.self) ? other(message, liar) : null;
      if (!changed) return send(to, message);
      const [first, second] = splitAudience(to, victims, accomplices);
      return [
        ...send<BadgerMessage, BadgerNote>(first, message),
        ...send<BadgerMessage, BadgerNote>(second, changed),
      ];
    });
  };
}

const sendTwoBatches: LieKind = {
  id: badgerLie.equivocate,
  attacks: 'proposals',
  title: 'Send different batches to different replicas',
  waitsFor: 'command',
  forecast: ({ f, liarCount }) =>
    liarCount <= f
      ? `All deliver the same one, or none. ${comparisonText}`
      : 'With accomplices, honest replicas may execute different batches.',
  convictedBy: ['E1', 'E2'],
  begin: equivocateWith((message, liar) =>
    withBatch(message, liar, (payload) => (payload.length > 0 ? [] : garbageCiphertext)),
  ),
};

/** The liar broadcasts two batches in one slot. If batches are encrypted, the host encrypts the second one first. */
const tellTwoWords: LieKind = signedTwoWordsLie(
  {
    id: badgerLie.twoWords,
    waitsFor: 'message',
    tellsWords: 'at once',
    forecast: bftForecast,
    convictedBy: ['E1', 'E2'],
  },
  (writes, liar) => {
    let hasWritten = false;
    /** Whether a victim has echoed the second batch. */
    let isEchoed = false;
    let disputed: { readonly n: number; readonly payload: Payload } | null = null;
    let heldJob: Extract<HostJob, { type: 'encrypt' }> | null = null;
    const edit = (effect: BadgerEffect): BadgerEffect[] => {
      if (effect.type === 'ask' && effect.job.type === 'encrypt' && !disputed && !heldJob) {
        const job = withSecondWrite(effect.job, writes);
        if (job) heldJob = effect.job;
        return [{ ...effect, job: job ?? effect.job }];
      }
      if (effect.type !== 'send' || !('statement' in effect.message)) return [effect];
      const { message } = effect;
      if (message.type === 'VAL' && !disputed && isOwnStatement(message, liar.self)) {
        const payload = withSecondWrite(message.payload, writes);
        if (payload) disputed = { n: message.statement.body.n, payload };
      }
      const { body } = message.statement;
      if (!disputed || !('n' in body) || body.n !== disputed.n) return [effect];
      const { payload } = disputed;
      const second = withBatch(message, liar, () => payload);
      return second ? writes.tell(effect.to, message, second) : [effect];
    };
    return {
      lie(event, step) {
        if (
          'message' in event &&
          event.message.type === 'ECHO' &&
          event.from !== liar.self &&
          disputed
        ) {
          isEchoed ||= event.message.statement.body.digest === digestOfPayload(disputed.payload);
        }
        const answer = event.type === 'answer' && event.answer;
        if (heldJob && answer && answer.type === 'encrypted' && isSame(answer.body, heldJob.body)) {
          const job = heldJob;
          heldJob = null;
          disputed = { n: job.body.instance, payload: answer.ciphertext };
          return [{ type: 'ask', job }];
        }
        const effects = [...step(event)];
        if (!hasWritten) effects.push(...step({ type: 'request', requests: [writes.first] }));
        hasWritten = true;
        return effects.flatMap(edit);
      },
      check() {
        if (isEchoed) return 'arrived';
        return heldJob || liar.state.requests.has(writes.first) ? [] : 'lost';
      },
    };
  },
);

const withholdMessages = (type: BadgerMessage['type'], victims: readonly ReplicaId[]) =>
  editSends<BadgerMessage, BadgerNote>(victims, (message, to) =>
    message.type === type ? [] : send(to, message),
  );

const sendBatchToSome: LieKind = {
  id: badgerLie.batchToSome,
  attacks: 'proposals',
  title: 'Send your batch only to some',
  waitsFor: 'command',
  forecast: () =>
    'If enough replicas echo it, the others fetch it from them. If not, it is left out.',
  convictedBy: [],
  begin: (behaviour, liar) => withholdMessages('VAL', equivocationVictims(behaviour, liar)),
};

const withholdEchoes: LieKind = {
  id: badgerLie.noEcho,
  attacks: 'votes',
  title: 'Echo no batch',
  waitsFor: 'command',
  forecast: ({ f, liarCount }) =>
    liarCount <= f ? 'The echoes of the others are enough.' : 'No batch is delivered any more.',
  convictedBy: [],
  begin: (behaviour, liar) => withholdMessages('ECHO', victimsOf(behaviour, liar)),
};

/** A well-formed but invalid share: the generator of the group G1. */
const invalidShare =
  '97f1d3a73197d7942695638c4fa9ac0fc3688c4f9774b905a14e3a3f171bac586c55e83ff97a1aeffb3af00adb22c6bb';
const withFalseShare = <S extends Signed>(signed: S): S => ({
  ...signed,
  signature: notYetSigned,
  share: invalidShare,
});

const sendFalseShares: LieKind = {
  id: badgerLie.falseShares,
  attacks: 'votes',
  title: 'Give false shares of keys and coins',
  waitsFor: 'command',
  forecast: () => 'A replica that tries such a share finds it, names the liar, and takes another.',
  convictedBy: ['E17'],
  begin: (behaviour, liar) =>
    editSends(victimsOf(behaviour, liar), (message, to) => {
      if (message.type === 'SHARES') {
        // Falsify only the liar's own shares. Another lie may relay those of other replicas, which it cannot sign.
        const shares = message.shares.map((signed) =>
          signed.signer === liar.self ? withFalseShare(signed) : signed,
        );
        return send(to, { ...message, shares });
      }
      const isCoin = message.type === 'COIN' && isOwnStatement(message, liar.self);
      return send(
        to,
        isCoin ? { ...message, statement: withFalseShare(message.statement) } : message,
      );
    }),
};

const proposeGarbage: LieKind = {
  id: badgerLie.garbageBatch,
  attacks: 'proposals',
  title: 'Propose garbage that looks encrypted',
  waitsFor: 'command',
  forecast: () => 'The others take it and try to decrypt it. It counts as empty for all of them.',
  convictedBy: ['E1', 'E2'],
  begin(_, liar) {
    const others = liar.voters.filter((id) => id !== liar.self);
    return editSends(others, (message, to) =>
      send(to, withBatch(message, liar, () => garbageCiphertext) ?? message),
    );
  },
};

/** Changes the liar's own batch just before it is encrypted. */
function editPlaintext(change: (batch: Batch) => Batch): Lie<BadgerMessage, BadgerNote> {
  return (event, step) =>
    step(event).map((effect) => {
      if (effect.type !== 'ask' || effect.job.type !== 'encrypt') return effect;
      return { ...effect, job: { ...effect.job, batch: change(effect.job.batch) } };
    });
}

const proposeForgedRequest: LieKind = {
  id: badgerLie.forgeRequest,
  attacks: 'proposals',
  title: 'Hide a forged command in your encrypted batch',
  waitsFor: 'nothing',
  forecast: () =>
    'Write something. All find the false signature when they decrypt, and drop the whole batch.',
  convictedBy: [],
  begin: () =>
    editPlaintext((batch) => {
      const last = batch.at(-1) as SignedRequest;
      return [...batch, { ...last, seq: last.seq + 1, command: forgedCommand }];
    }),
};

const replayRequests: LieKind = {
  id: badgerLie.repeatRequests,
  attacks: 'proposals',
  title: 'Hide old and repeated commands in your encrypted batch',
  waitsFor: 'nothing',
  forecast: () => 'Write something, twice. Each command is executed once.',
  convictedBy: [],
  begin() {
    let first: Batch | null = null;
    return editPlaintext((batch) => {
      first ??= batch.slice(0, 1);
      return [...first, ...batch, ...batch.slice(0, 1)];
    });
  },
};

const equivocateVotes: LieKind = {
  id: badgerLie.splitVotes,
  attacks: 'votes',
  title: 'Vote for a batch towards some, and against it towards the others',
  waitsFor: 'command',
  forecast: ({ f, liarCount }) =>
    liarCount <= f
      ? 'A vote counts only if f + 1 replicas give it. The others agree anyway.'
      : 'With accomplices, honest replicas may take different batches.',
  convictedBy: ['E2'],
  begin: equivocateWith(oppositeVote),
};

const forceEmptySlots: LieKind = {
  id: badgerLie.emptySlots,
  attacks: 'proposals',
  title: 'Begin slot after slot without a command',
  waitsFor: 'command',
  forecast: () =>
    'The others run two empty slots for it. Then they make it wait, longer each time.',
  convictedBy: [],
  begin(_, { self, voters, state }) {
    const others = voters.filter((id) => id !== self);
    let requestedSlot = 0;
    return (event, step) => {
      const effects = step(event);
      const { stable, executed } = state;
      if (requestedSlot > executed) return effects;
      requestedSlot = executed + 1;
      const progress = { stable: stable.n, executed, undelivered: [], running: [] };
      const status = { type: 'STATUS', ...progress, hasRequests: true, asksBack: false } as const;
      return [...effects, ...send<BadgerMessage, BadgerNote>(others, status)];
    };
  },
};

/** Forecasts for the generic lies whose usual text assumes a leader. */
const leaderlessForecasts: Readonly<Record<string, LieKind['forecast']>> = {
  [genericLie.silentToAll]: ({ n, f, liarCount }) =>
    liarCount <= f
      ? `${n - liarCount} of ${n} answer. They go on at once, without its batch.`
      : `Only ${n - liarCount} of ${n} answer: nothing is decided any more, and nothing false either.`,
};

export const behaviours: readonly LieKind[] = [
  ...genericBehaviours<BadgerMessage, BadgerState, BadgerNote>(mutator, 'every replica').map(
    (kind) => ({
      ...kind,
      ...(leaderlessForecasts[kind.id] && { forecast: leaderlessForecasts[kind.id] }),
    }),
  ),
  sendTwoBatches,
  sendBatchToSome,
  withholdEchoes,
  sendFalseShares,
  proposeGarbage,
  proposeForgedRequest,
  replayRequests,
  equivocateVotes,
  forceEmptySlots,
  tellTwoWords,
  ...tamperingLies<BadgerMessage, BadgerState, BadgerNote>(),
  ...sybilLies<BadgerMessage, BadgerState, BadgerNote>(),
];
