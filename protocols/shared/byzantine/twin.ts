/** Twins (Bano et al., 2020): two honest replicas with one identity (G9), or one that lost its memory (G10). */
import type { BehaviourKind, Lie, LiarContext } from '#protocols/shared/checking/behaviour.ts';
import type { ClientMessage } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect, Event } from '#protocols/shared/contract/replica.ts';
import { accomplicesOf, halfOf } from './edits.ts';
import { isSend } from './liar.ts';

type Effects = readonly Effect<unknown, unknown>[];
type Context = LiarContext<unknown, unknown, unknown>;

type Twin = 'first' | 'second';

const prefix = 'twin ';

export const twins: readonly BehaviourKind<unknown, unknown, unknown>[] = [
  {
    id: 'G9',
    title: 'Run two replicas with one name',
    waitsFor: 'message',
    forecast: ({ f, liars }) => {
      if (f === 0)
        return 'It votes twice and leads two halves: one such replica can undo decisions.';
      if (liars <= f) return 'Each half hears something else; only one can gather a quorum.';
      return `With ${liars} of them two halves can decide differently: the quorums share only liars.`;
    },
    convictedBy: ['E1', 'E2', 'E3', 'E6', 'E7', 'E8', 'E9', 'E10', 'E11', 'E16'],
    begin: (behaviour, liar) => {
      return twin(liar, halfOf(behaviour, liar), accomplicesOf(behaviour, liar));
    },
  },
  {
    id: 'G10',
    title: 'Forget everything you promised',
    waitsFor: 'message',
    forecast: ({ f, liars }) =>
      liars <= f
        ? 'It votes as if it were new; every quorum still has enough honest members.'
        : 'What was decided with its vote can be decided again, differently.',
    convictedBy: ['E1', 'E2', 'E7', 'E8', 'E9', 'E10', 'E11', 'E16'],
    begin: (_behaviour, liar) => amnesia(liar),
  },
];

/**
 * Runs a second honest replica beside the liar's own, and shows each of them to its part of the cluster.
 *
 * @param chosen replicas that talk to the second twin; all others talk to the first
 * @param accomplices replicas that talk to both
 * @param understands whether a twin in this state can use a message of an accomplice; if not, it is meant for the other
 * twin
 */
export function twin(
  liar: Context,
  chosen: readonly ReplicaId[],
  accomplices: readonly ReplicaId[],
  understands: (state: unknown, message: unknown) => boolean = () => true,
): Lie<unknown, unknown> {
  const { self } = liar;
  const talksTo = (who: Twin, id: ReplicaId): boolean =>
    id === self || accomplices.includes(id) || chosen.includes(id) === (who === 'second');
  const second = liar.another();
  const reorder = reordering();
  /** Which twin sent each message to itself, in the order in which they come back. */
  const selfSenders: Twin[] = [];
  let begun = false;
  const begin = (): Effects => {
    begun = true;
    return second.step({ type: 'start', durable: liar.durable(), incarnation: 1 });
  };
  const routed = (effects: Effects, who: Twin): Effects =>
    effects.flatMap((effect): Effects => {
      if (who === 'second' && !isSend(effect)) return hostEffectsOfSecond(effect);
      if (!isSend(effect)) return [effect];
      if (effect.to.includes(self)) selfSenders.push(who);
      const to = effect.to.filter((id) => talksTo(who, id));
      return to.length > 0 ? [{ ...effect, to }] : [];
    });
  return (event, step) => {
    const started = begun || event.type === 'start' ? [] : routed(begin(), 'second');
    const own = event.type === 'receive' && event.from === self ? selfSenders.shift() : undefined;
    const hears = (who: Twin): boolean => {
      if (event.type !== 'receive') return true;
      if (event.from === self) return own === who;
      const { state } = who === 'first' ? liar : second;
      const isForBoth = accomplices.includes(event.from);
      return talksTo(who, event.from) && (!isForBoth || understands(state, event.message));
    };
    const ofFirst = hears('first') && !isOfSecond(event) ? routed(step(event), 'first') : [];
    const forSecond = hears('second') && begun ? eventOfSecond(event, reorder) : null;
    const ofSecond = forSecond ? routed(second.step(forSecond), 'second') : [];
    return [...started, ...ofFirst, ...ofSecond];
  };
}

/** Keeps, besides messages, only the second twin's jobs for the host, and its timers under other names. */
function hostEffectsOfSecond(effect: Effect<unknown, unknown>): Effects {
  if (effect.type === 'ask') return [effect];
  if (effect.type !== 'setTimer' && effect.type !== 'cancelTimer') return [];
  return [{ ...effect, timer: prefix + effect.timer }];
}

function isOfSecond(event: Event<unknown>): boolean {
  return event.type === 'timeout' && event.timer.startsWith(prefix);
}

/** The event that the second twin gets for `event`; `null` for none. */
function eventOfSecond(
  event: Event<unknown>,
  reorder: (requests: readonly ClientMessage[]) => readonly ClientMessage[],
): Event<unknown> | null {
  if (event.type === 'start') return null;
  if (event.type === 'timeout') {
    return isOfSecond(event) ? { ...event, timer: event.timer.slice(prefix.length) } : null;
  }
  if (event.type !== 'request') return event;
  const requests = reorder(event.requests);
  return requests.length > 0 ? { ...event, requests } : null;
}

/** Reverses the order of requests. A single request is held until the next one comes. */
function reordering(): (requests: readonly ClientMessage[]) => readonly ClientMessage[] {
  let held: ClientMessage | null = null;
  return (requests) => {
    const turned = [...requests].reverse();
    if (held) turned.push(held);
    held = null;
    if (turned.length > 1) return turned;
    held = turned[0] ?? null;
    return [];
  };
}

function amnesia(liar: Context): Lie<unknown, unknown> {
  const fresh = liar.another();
  let begun = false;
  return (event, step) => {
    // The honest replica must have started, because it goes on when the lie ends.
    if (event.type === 'start') step(event);
    const effects: Effect<unknown, unknown>[] = [];
    if (!begun) effects.push(...fresh.step({ type: 'start', durable: new Map(), incarnation: 1 }));
    begun = true;
    if (event.type !== 'start') effects.push(...fresh.step(event));
    return effects.filter(({ type }) => type !== 'persist' && type !== 'apply');
  };
}
