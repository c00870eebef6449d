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
export type AnswerCounts = Map<MemberId, Map<string, number>>;

/**
 * Whether `requester` may get `item` once more in this period, at most `timesMax` times. If so, this counts as one time.
 */
export function takeReplyQuota(
  answered: AnswerCounts,
  requester: MemberId,
  item: string,
  timesMax = 1,
): boolean {
  const counts = answered.get(requester) ?? new Map<string, number>();
  answered.set(requester, counts);
  const times = counts.get(item) ?? 0;
  if (times >= timesMax) return false;
  counts.set(item, times + 1);
  return true;
}

/** The timer that ends a period of the rate limit on replies. */
export const rateLimitTimer = 'answers';

/** The length of a period: the least time that an honest replica waits before it asks again. */
export function retryPeriodOf({ electionTicksMin }: Timing): Ticks {
  return Math.ceil(electionTicksMin / 2);
}

/** The parts of a replica that are needed to limit its answers. */
export interface Responder<M = never> {
  readonly state: {
    readonly self: ReplicaId;
    readonly setting: { readonly voters: readonly ReplicaId[] };
    readonly answered: AnswerCounts;
  };
  readonly context: Pick<ReplicaContext, 'timing'>;
  readonly effects: { push(effect: Effect<M, never>): unknown };
}

/** {@link takeReplyQuota} for a replica, which answers only the other voters. */
export function mayAnswer(
  { state, context, effects }: Responder,
  requester: ReplicaId,
  item: string,
  timesMax = 1,
): boolean {
  const { self, setting, answered } = state;
  if (requester === self || !setting.voters.includes(requester)) return false;
  if (answered.size === 0) {
    const ticks = retryPeriodOf(context.timing);
    effects.push({ type: 'setTimer', timer: rateLimitTimer, ticksMin: ticks, ticksMax: ticks });
  }
  return takeReplyQuota(answered, requester, item, timesMax);
}

/** The entry of {@link AnswerCounts} that counts the characters of large answers. */
const bytesKey = 'bytes';

/** Whether `requester` has used up its byte quota for this period. It must retry later, or ask another replica. */
function isOverQuota({ state }: Pick<Responder, 'state'>, requester: ReplicaId): boolean {
  return (state.answered.get(requester)?.get(bytesKey) ?? 0) >= limits.answerBytesMax;
}

/**
 * Sends all messages of a large reply, or none if `requester` has used up its byte quota. That quota bounds the sum over
 * different items. {@link mayAnswer} must have allowed the reply.
 */
export function sendAnswer<M>(
  responder: Responder<M>,
  requester: ReplicaId,
  ...messages: M[]
): void {
  const counts = responder.state.answered.get(requester);
  if (!counts || isOverQuota(responder, requester)) return;
  for (const message of messages) {
    counts.set(bytesKey, (counts.get(bytesKey) ?? 0) + JSON.stringify(message).length);
    responder.effects.push({ type: 'send', to: [requester], message });
  }
}

/** Requests of one peer per period that may yield no data. An honest replica rarely asks for what it was just sent. */
const emptyLookupsMax = 16;

/**
 * Runs `answer`, which searches the history, unless `requester` has used up its byte quota. A request that yields no data
 * still costs that search, so only a few such requests are served in a period.
 */
export function runLookupWithinQuota(
  responder: Pick<Responder, 'state'>,
  requester: ReplicaId,
  answer: () => void,
): void {
  const { answered } = responder.state;
  const count = (item: string): number => answered.get(requester)?.get(item) ?? 0;
  if (isOverQuota(responder, requester) || count('fruitless') >= emptyLookupsMax) return;
  const bytesBefore = count(bytesKey);
  answer();
  if (count(bytesKey) === bytesBefore)
    answered.get(requester)?.set('fruitless', count('fruitless') + 1);
}
