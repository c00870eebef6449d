/**
 * Rate limits against amplification attacks, in which a small request causes a large reply (K11). Within one period, no
 * peer gets the same item more often than an honest replica can need it. The limit applies to the content of the reply,
 * so varying the request gains nothing.
 */
import type { MemberId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { Effect, Ticks } from '#protocols/shared/contract/replica.ts';
import type { Timing } from '#protocols/shared/contract/timing.ts';

/** How often each peer was sent each item in this period, which begins with the first reply. */
export type Answered = Map<MemberId, Map<string, number>>;

/**
 * Whether `asker` may get `what` once more in this period, at most `timesMax` times. If so, this counts as one time.
 */
export function mayGive(answered: Answered, asker: MemberId, what: string, timesMax = 1): boolean {
  const given = answered.get(asker) ?? new Map<string, number>();
  answered.set(asker, given);
  const times = given.get(what) ?? 0;
  if (times >= timesMax) return false;
  given.set(what, times + 1);
  return true;
}

/** The timer that ends the period. */
export const answersTimer = 'answers';

/** The length of a period: the least time that an honest replica waits before it asks again. */
export function periodOf({ electionTicksMin }: Timing): Ticks {
  return Math.ceil(electionTicksMin / 2);
}

/** The parts of a replica that are needed to limit its answers. */
export interface Answering<M = never> {
  readonly state: {
    readonly self: ReplicaId;
    readonly setting: { readonly voters: readonly ReplicaId[] };
    readonly answered: Answered;
  };
  readonly context: Pick<ReplicaContext, 'timing'>;
  readonly effects: { push(effect: Effect<M, never>): unknown };
}

/** {@link mayGive} for a replica, which answers only the other voters. */
export function mayAnswer(
  { state, context, effects }: Answering,
  asker: ReplicaId,
  what: string,
  timesMax = 1,
): boolean {
  const { self, setting, answered } = state;
  if (asker === self || !setting.voters.includes(asker)) return false;
  if (answered.size === 0) {
    const ticks = periodOf(context.timing);
    effects.push({ type: 'setTimer', timer: answersTimer, ticksMin: ticks, ticksMax: ticks });
  }
  return mayGive(answered, asker, what, timesMax);
}

/** The entry of {@link Answered} that counts the characters of large answers. */
const spent = 'bytes';

/** Whether `asker` has used up its byte quota for this period. It must retry later, or ask another replica. */
function hasHadEnough({ state }: Pick<Answering, 'state'>, asker: ReplicaId): boolean {
  return (state.answered.get(asker)?.get(spent) ?? 0) >= limits.answerBytesMax;
}

/**
 * Sends all messages of a large reply, or none if `asker` has used up its byte quota. That quota bounds the sum over
 * different items. {@link mayAnswer} must have allowed the reply.
 */
export function sendAnswer<M>(giver: Answering<M>, asker: ReplicaId, ...messages: M[]): void {
  const given = giver.state.answered.get(asker);
  if (!given || hasHadEnough(giver, asker)) return;
  for (const message of messages) {
    given.set(spent, (given.get(spent) ?? 0) + JSON.stringify(message).length);
    giver.effects.push({ type: 'send', to: [asker], message });
  }
}

/** Requests of one peer per period that may yield no data. An honest replica rarely asks for what it was just sent. */
const fruitlessQuestionsMax = 16;

/**
 * Runs `answer`, which searches the history, unless `asker` has used up its byte quota. A request that yields no data
 * still costs that search, so only a few such requests are served in a period.
 */
export function answerFromHistory(
  giver: Pick<Answering, 'state'>,
  asker: ReplicaId,
  answer: () => void,
): void {
  const { answered } = giver.state;
  const count = (what: string): number => answered.get(asker)?.get(what) ?? 0;
  if (hasHadEnough(giver, asker) || count('fruitless') >= fruitlessQuestionsMax) return;
  const before = count(spent);
  answer();
  if (count(spent) === before) answered.get(asker)?.set('fruitless', count('fruitless') + 1);
}
