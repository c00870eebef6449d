/**
 * The first lie of every protocol with a log: the liar writes two words to `lunch`, and tells each replica one of them
 * for the same slot. Both are requests of its own client, so it needs nobody's write, and forges nobody's name. After
 * that one slot it follows the protocol. If a fault spoils the slot, it tries again.
 */
import {
  defaultLieWords,
  type Behaviour,
  type BehaviourKind,
  type LiarContext,
  type Lie,
} from '#protocols/shared/checking/behaviour.ts';
import { clientId, type ReplicaId } from '#protocols/shared/contract/ids.ts';
import {
  lieStartTimer,
  type Effect,
  type Event,
  type HostJob,
} from '#protocols/shared/contract/replica.ts';
import type { ClientRequest, SignedRequest } from '#protocols/shared/contract/service/client.ts';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { lunchKey } from '#protocols/shared/contract/service/lunch.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import type { RequestPool } from '#protocols/shared/kit/requests/request-pool.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { Signed, Statement } from '#protocols/shared/kit/signatures/signed.ts';
import {
  accomplicesOf,
  equivocationVictims,
  send,
  skippingMalformed,
  splitAudience,
  splitReceivers,
} from './edits.ts';
import { isSend } from './liar.ts';
import { comparisonText } from './two-commands.ts';
import {
  type Attempt,
  lieStart,
  repeatUntilEchoed,
  signedProbe,
  untilArrival,
} from './attempts.ts';

/** The session of the liar's own client. */
const nonce = 'fffffffe';
/** Each lie draws the number of its first request, because it cannot remember those of earlier lies. */
const firstNumbersMax = 2 ** 30;

/** The two writes of one lie, and who is told which. */
export interface TwoWrites<R extends ClientRequest = ClientRequest> {
  readonly first: R;
  readonly second: R;
  /** The replicas that are told `second`. */
  readonly victims: readonly ReplicaId[];
  /** Sends each replica in `to` its version. Accomplices get both. */
  tell<M, N>(to: readonly ReplicaId[], first: M, second: M): Effect<M, N>[];
}

type Card<M, S, N> = Pick<BehaviourKind<M, S, N>, 'id' | 'waitsFor' | 'forecast'> &
  Required<Pick<BehaviourKind<M, S, N>, 'tellsWords'>>;

const oneListenerText =
  'Only one other replica hears you, so the copies may stay equal. Try it with three.';

const commonCard = {
  attacks: 'proposals',
  title: 'Tell the others two different things',
  targetsHalf: true,
} as const;

/**
 * The lie for a protocol without signatures. Both writes have one number, so each replica executes only one.
 * @param probe a harmless message that every replica answers
 */
export function twoWordsLie<M, S, N>(
  card: Card<M, S, N>,
  probe: (state: Readonly<S>) => NoInfer<M>,
  begin: (writes: TwoWrites, liar: LiarContext<M, S, N>) => Attempt<M, N>,
): BehaviourKind<M, S, N> {
  return {
    ...commonCard,
    ...card,
    forecast: (room) => (room.n > 2 ? card.forecast(room) : oneListenerText),
    convictedBy: [],
    begin: (behaviour, liar) =>
      untilArrival(liar.timing, (watch) =>
        afterDrawing((seq) => {
          const client = clientId(liar.self, nonce);
          const requestOf = (command: Command) => ({ client, seq, ackedBelow: 1, command });
          const [first, second] = commandsOf(behaviour);
          const audience = audienceOf(behaviour, liar);
          const writes = { first: requestOf(first), second: requestOf(second), ...audience };
          const lie = skippingMalformed(watch(begin(writes, liar)));
          return afterHearingBothSides(writes, liar, () => probe(liar.state), lie);
        }),
      ),
  };
}

/** The lie for a BFT protocol. Both writes are valid, so the one that loses the slot may commit later. */
export function signedTwoWordsLie<M, S, N>(
  card: Card<M, S, N> & Pick<BehaviourKind<M, S, N>, 'convictedBy'>,
  begin: (writes: TwoWrites<SignedRequest>, liar: LiarContext<M, S, N>) => Attempt<M, N>,
): BehaviourKind<M, S, N> {
  return {
    ...commonCard,
    ...card,
    needsOwnVote: true,
    begin: (behaviour, liar) =>
      untilArrival(liar.timing, (watch) => {
        const audience = audienceOf(behaviour, liar);
        const beginWith = (requests: Batch): Lie<M, N> => {
          const [first, second] = requests as readonly [SignedRequest, SignedRequest];
          const writes = { first, second, ...audience };
          const lie = skippingMalformed(watch(begin(writes, liar)));
          return afterHearingBothSides(writes, liar, () => signedProbe as M, lie);
        };
        return afterDrawing((seq) =>
          afterJob(
            signingJob(card.id, seq, commandsOf(behaviour)),
            (event) => signedRequestsIn(event, card.id),
            beginWith,
          ),
        );
      }),
  };
}

function commandsOf({ words = defaultLieWords }: Behaviour): [Command, Command] {
  const put = (value: string): Command => ({ op: 'put', key: lunchKey, value });
  return [put(words[0]), put(words[1])];
}

function audienceOf(
  behaviour: Behaviour,
  roster: Pick<LiarContext<unknown, unknown, unknown>, 'self' | 'voters'>,
): Pick<TwoWrites, 'victims' | 'tell'> {
  const victims = equivocationVictims(behaviour, roster);
  const accomplices = accomplicesOf(behaviour, roster);
  return {
    victims,
    tell<M, N>(to: readonly ReplicaId[], first: M, second: M) {
      const [toFirst, toSecond] = splitAudience(to, victims, accomplices);
      return [...send<M, N>(toFirst, first), ...send<M, N>(toSecond, second)];
    },
  };
}

// What must happen before the lie can be told.

/** Follows the protocol until the host has done `job`. Then the lie from `next` takes over. */
function afterJob<M, N, A>(
  job: HostJob,
  answerIn: (event: Event<M>) => A | null,
  next: (answer: A) => Lie<M, N>,
): Lie<M, N> {
  let hasAsked = false;
  let lie: Lie<M, N> | null = null;
  return (event, step) => {
    if (lie) return lie(event, step);
    if (!hasAsked) {
      hasAsked = true;
      return [...step(event), { type: 'ask', job }];
    }
    const answer = answerIn(event);
    if (answer === null) return step(event);
    lie = next(answer);
    return lie(lieStart, step);
  };
}

function afterDrawing<M, N>(next: (seq: number) => Lie<M, N>): Lie<M, N> {
  return afterJob<M, N, number>(
    { type: 'flip', below: firstNumbersMax },
    (event) =>
      event.type === 'answer' && event.answer.type === 'flipped' ? event.answer.value : null,
    (drawn) => next(1 + (drawn % firstNumbersMax)),
  );
}

/**
 * Keeps `lie` back until a receiver of each word is heard, so that its one slot is not lost on a cut link or a crashed
 * replica. It sends `probe` once in each timeout. If that took longer, it waits one more, so that all can catch up.
 */
function afterHearingBothSides<M, S, N>(
  { victims }: TwoWrites,
  { self, voters, timing }: LiarContext<M, S, N>,
  probe: () => M,
  lie: Lie<M, N>,
): Lie<M, N> {
  const others = voters.filter((id) => id !== self);
  const sides = splitReceivers(others, victims).filter((side) => side.length > 0);
  const ticks = timing.electionTicksMax;
  const heard = new Set<ReplicaId>();
  const hearsBoth = (): boolean => sides.every((side) => side.some((id) => heard.has(id)));
  let rounds = 0;
  let hasMissedRound = false;
  let isReady = false;
  return (event, step) => {
    if ('from' in event) heard.add(event.from);
    isReady ||= rounds > 0 && !hasMissedRound && hearsBoth();
    if (isReady) return lie(event, step);
    // The timer is lost when the machine sleeps.
    const isDue =
      event.type === 'wake' || (event.type === 'timeout' && event.timer === lieStartTimer);
    if (!isDue) return step(event);
    hasMissedRound = rounds++ > 0 && !hearsBoth();
    heard.clear();
    return [
      ...step(event),
      ...send<M, N>(others, probe()),
      { type: 'setTimer', timer: lieStartTimer, ticksMin: ticks, ticksMax: ticks },
    ];
  };
}

/** The job that signs `commands` as requests of the liar's own client, numbered from `seq`. */
export function signingJob(lie: string, seq: number, commands: readonly Command[]): HostJob {
  const drafts = commands.map(
    (command, i) => ({ key: 'own', nonce, seq: seq + i, ackedBelow: 1, command }) as const,
  );
  return { type: 'signRequests', lie, drafts };
}

/** The requests that the host has signed for `lie`, if `event` brings them. */
export function signedRequestsIn(event: Event<unknown>, lie: string): Batch | null {
  if (event.type !== 'answer' || event.answer.type !== 'requestsSigned') return null;
  return event.answer.lie === lie ? event.answer.requests : null;
}

// Building blocks for the protocols.

/** A copy of `value` with the second write wherever it holds the first; `null` if it does not hold the first. */
export function withSecondWrite<T>(value: T, writes: TwoWrites): T | null {
  if (typeof value !== 'object' || value === null) return null;
  const { client, seq } = value as Partial<ClientRequest>;
  if (client === writes.first.client && seq === writes.first.seq && 'command' in value) {
    return writes.second as T;
  }
  for (const [key, part] of Object.entries(value)) {
    const changed: unknown = withSecondWrite(part, writes);
    if (changed === null) continue;
    const copy = Array.isArray(value)
      ? value.with(Number(key), changed)
      : { ...value, [key]: changed };
    return copy as T;
  }
  return null;
}

/** Without signatures: the victims find the second write in every message that holds the first, also in a repeated one. */
export function tellBothWrites<M, N>(
  effects: readonly Effect<M, N>[],
  writes: TwoWrites,
): Effect<M, N>[] {
  return effects.flatMap((effect) => {
    const second = isSend(effect) ? withSecondWrite(effect.message, writes) : null;
    if (!isSend(effect) || second === null) return [effect];
    return writes.tell<M, N>(effect.to, effect.message, second);
  });
}

type DigestStatement = Signed<Statement & { readonly digest?: unknown }>;

const statementIn = (message: object): DigestStatement | null =>
  'statement' in message ? (message.statement as DigestStatement) : null;

/**
 * With signatures: splits the first statement that has a second version, each time that it is sent. All later statements
 * are honest, also those that propose the first write again.
 *
 * @param secondVersion the message as it would be with the second write; `null` if it is not about the first
 */
export function oneDispute<M extends object, N>(
  secondVersion: (message: M) => M | null,
  tell: (to: readonly ReplicaId[], first: M, second: M) => Effect<M, N>[],
) {
  let disputed: unknown = null;
  return {
    hasBegun: (): boolean => disputed !== null,
    edit: (effects: readonly Effect<M, N>[]): Effect<M, N>[] =>
      effects.flatMap((effect) => {
        const body = isSend(effect) && statementIn(effect.message)?.body;
        if (!isSend(effect) || !body) return [effect];
        if (disputed !== null && !isSame(body, disputed)) return [effect];
        const second = secondVersion(effect.message);
        if (second === null) return [effect];
        disputed = body;
        return tell(effect.to, effect.message, second);
      }),
  };
}

/** Gives `request` to the replica as if a peer had forwarded it. So the replica does not pass it on at once. */
export function asForwarded<M>(self: ReplicaId, request: SignedRequest): Event<M> {
  return { type: 'receive', from: self, message: { type: 'REQUEST', requests: [request] } as M };
}

interface WithPool {
  readonly requests: RequestPool;
}

/** A victim votes for the liar's slot at most so many slots before the liar does. */
const digestsWatchedMax = 64;

interface ProposerOrVoter<M, S, N> {
  readonly leads: (liar: LiarContext<M, S, N>) => boolean;
  readonly isProposal: (message: M, liar: LiarContext<M, S, N>) => boolean;
  /** The liar's own proposal or vote as it would be with the second write; `null` if it is not about the first. */
  readonly secondVersion: (message: M, writes: TwoWrites, liar: LiarContext<M, S, N>) => M | null;
}

/**
 * The lie for PBFT and Tendermint. A leader proposes both words. Any other replica writes the first word, and votes for
 * it. Nobody passes votes on, so its victims get both votes. It then writes the second word, which its vote only names.
 */
export function proposeOrVoteTwice<M extends object, S extends WithPool, N>(
  card: Pick<BehaviourKind<M, S, N>, 'id' | 'convictedBy'>,
  role: ProposerOrVoter<M, S, N>,
): BehaviourKind<M, S, N> {
  const details = {
    waitsFor: 'message',
    tellsWords: 'voting twice',
    forecast: bftForecast,
  } as const;
  return signedTwoWordsLie({ ...card, ...details }, (writes, liar) =>
    proposalsOrVotes(writes, liar, role),
  );
}

const asRequest = <M>(request: SignedRequest): Event<M> => ({
  type: 'request',
  requests: [request],
});

function proposalsOrVotes<M extends object, S extends WithPool, N>(
  writes: TwoWrites<SignedRequest>,
  liar: LiarContext<M, S, N>,
  { leads, isProposal, secondVersion }: ProposerOrVoter<M, S, N>,
): Attempt<M, N> {
  let hasWritten = false;
  const votes = twoVotes<M, N>(writes);
  /** The digest of the second proposal, until some replica has voted for it. */
  let unconfirmed: unknown = null;
  const newDispute = () =>
    oneDispute<M, N>(
      (message) => secondVersion(message, writes, liar),
      (to, first, second) => {
        if (!isProposal(first, liar)) return votes.cast(to, first, second);
        unconfirmed = statementIn(second)?.body.digest;
        return writes.tell(to, first, second);
      },
    );
  let dispute = newDispute();
  return {
    lie(event, step) {
      const heard = event.type === 'receive' ? statementIn(event.message) : null;
      if (unconfirmed !== null && heard && heard.signer !== liar.self) {
        // Another leader proposes the first write, so the liar had proposed in a view that was over. It votes twice instead.
        const wasIgnored = withSecondWrite(event, writes) !== null;
        if (wasIgnored) dispute = newDispute();
        if (wasIgnored || heard.body.digest === unconfirmed) unconfirmed = null;
      }
      const effects = [...step(event)];
      votes.observe(event, effects);
      if (!hasWritten) {
        const { first } = writes;
        effects.push(...step(leads(liar) ? asForwarded(liar.self, first) : asRequest(first)));
        hasWritten = true;
      }
      const wereCast = votes.areCast();
      const edited = dispute.edit(effects);
      if (votes.areCast() && !wereCast) edited.push(...step(asRequest(writes.second)));
      return edited;
    },
    check() {
      if (votes.areCast()) return votes.check(liar.state.requests.has(writes.second));
      if (dispute.hasBegun() && unconfirmed === null) return 'arrived';
      return liar.state.requests.has(writes.first) ? [] : 'lost';
    },
  };
}

/** The two votes of a liar. Nobody acknowledges a vote, so the liar repeats both if it sees a sign of a cut link. */
function twoVotes<M extends object, N>(writes: TwoWrites) {
  const { victims, second: secondWrite } = writes;
  const repeater = repeatUntilEchoed<M, N>(victims);
  /** The latest digests that victims have signed. A victim that took no part in the slot may have missed the votes too. */
  const victimDigests = new BoundedMap<unknown, true>(digestsWatchedMax);
  let votes: readonly [M, M] | null = null;
  let hasVictimTakenPart = false;
  let wasWriteRepeated = false;
  const repeatsWrite = (effect: Effect<M, N>): boolean =>
    isSend(effect) &&
    'requests' in effect.message &&
    (effect.message.requests as Batch).some((request) => request === secondWrite);
  return {
    areCast: (): boolean => votes !== null,
    cast(to: readonly ReplicaId[], first: M, second: M): Effect<M, N>[] {
      votes = [first, second];
      const receivers = victims.filter((id) => to.includes(id));
      return [...send<M, N>(to, first), ...send<M, N>(receivers, second)];
    },
    observe(event: Event<M>, effects: readonly Effect<M, N>[]): void {
      repeater.observe(event);
      const heard = 'message' in event ? statementIn(event.message) : null;
      if (heard && victims.includes(heard.signer)) victimDigests.set(heard.body.digest, true);
      if (!votes) return;
      hasVictimTakenPart ||= victimDigests.has(statementIn(votes[0])?.body.digest);
      wasWriteRepeated ||= effects.some(repeatsWrite);
    },
    check(isWritePending: boolean): ReturnType<Attempt<M, N>['check']> {
      if (hasVictimTakenPart && !wasWriteRepeated) return isWritePending ? [] : 'arrived';
      return repeater.repeat(votes ?? []);
    },
  };
}

export const bftForecast: BehaviourKind<unknown, unknown, unknown>['forecast'] = ({
  f,
  liarCount,
}) =>
  liarCount <= f
    ? `The copies stay equal. ${comparisonText}`
    : 'With accomplices that vote for both words, the copies can differ: a fork.';
