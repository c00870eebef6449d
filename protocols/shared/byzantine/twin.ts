/** Twins (Bano et al., 2020): two honest replicas with one identity (G9), or one that lost its memory (G10). */
import type { BehaviourKind, Lie, LiarContext } from '#protocols/shared/checking/behaviour.ts';
import type { ClientMessage } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect, Event } from '#protocols/shared/contract/replica.ts';
import { accomplicesOf, equivocationVictims } from './edits.ts';
import { isSend } from './liar.ts';
import { genericLie } from './lie-ids.ts';

type Effects = readonly Effect<unknown, unknown>[];
type AnyLiarContext = LiarContext<unknown, unknown, unknown>;

type TwinSide = 'first' | 'second';

const twinTimerPrefix = 'twin ';

export const twinLies: readonly BehaviourKind<unknown, unknown, unknown>[] = [
  {
    id: genericLie.twin,
    attacks: 'identity',
    title: 'Run two replicas with one name',
    waitsFor: 'message',
    forecast: ({ f, liarCount }) => {
      if (f === 0)
        return 'It votes twice and leads two groups: one such replica can undo decisions.';
      if (liarCount <= f) return 'Each half hears something else; only one can gather a quorum.';
      return `With ${liarCount} of them, honest replicas can decide differently: the quorums share only liars.`;
    },
    convictedBy: ['E1', 'E2', 'E3', 'E6', 'E7', 'E8', 'E9', 'E10', 'E11', 'E16'],
    begin: (behaviour, liar) => {
      return createTwinsLie(
        liar,
        equivocationVictims(behaviour, liar),
        accomplicesOf(behaviour, liar),
      );
    },
  },
  {
    id: genericLie.amnesia,
    attacks: 'votes',
    title: 'Forget everything you promised',
    waitsFor: 'message',
    forecast: ({ f, liarCount }) =>
      liarCount <= f
        ? 'It votes as if it were new; every quorum still has enough honest members.'
        : 'What was decided with its vote can be decided again, differently.',
    convictedBy: ['E1', 'E2', 'E7', 'E8', 'E9', 'E10', 'E11', 'E16'],
    begin: (_behaviour, liar) => runWithEmptyDisk(liar),
  },
];

/**
 * Runs a second honest replica beside the liar's own, and shows each of them to its part of the cluster.
 *
 * @param secondPeers replicas that talk to the second twin; all others talk to the first
 * @param accomplices replicas that talk to both
 * @param canHandle whether a twin in this state can use a message of an accomplice; if not, it is meant for the other
 * twin
 */
export function createTwinsLie(
  liar: AnyLiarContext,
  secondPeers: readonly ReplicaId[],
  accomplices: readonly ReplicaId[],
  canHandle: (state: unknown, message: unknown) => boolean = () => true,
): Lie<unknown, unknown> {
  const { self } = liar;
  const isPeerOf = (side: TwinSide, id: ReplicaId): boolean =>
    id === self || accomplices.includes(id) || secondPeers.includes(id) === (side === 'second');
  const second = liar.createTwin();
  const reorder = createReorderer();
  /** Which twin sent each message to itself, in the order in which they come back. */
  const selfSenders: TwinSide[] = [];
  let hasStarted = false;
  const begin = (): Effects => {
    hasStarted = true;
    return second.step({ type: 'start', durable: liar.readDisk(), incarnation: 1 });
  };
  const route = (effects: Effects, side: TwinSide): Effects =>
    effects.flatMap((effect): Effects => {
      if (side === 'second' && !isSend(effect)) return secondTwinEffects(effect);
      if (!isSend(effect)) return [effect];
      if (effect.to.includes(self)) selfSenders.push(side);
      const to = effect.to.filter((id) => isPeerOf(side, id));
      return to.length > 0 ? [{ ...effect, to }] : [];
    });
  return (event, step) => {
    const started = hasStarted || event.type === 'start' ? [] : route(begin(), 'second');
    const selfSender =
      event.type === 'receive' && event.from === self ? selfSenders.shift() : undefined;
    const receives = (side: TwinSide): boolean => {
      if (event.type !== 'receive') return true;
      if (event.from === self) return selfSender === side;
      const { state } = side === 'first' ? liar : second;
      const isForBothTwins = accomplices.includes(event.from);
      return isPeerOf(side, event.from) && (!isForBothTwins || canHandle(state, event.message));
    };
    const firstEffects =
      receives('first') && !isTwinTimeout(event) ? route(step(event), 'first') : [];
    const secondEvent = receives('second') && hasStarted ? secondTwinEvent(event, reorder) : null;
    const secondEffects = secondEvent ? route(second.step(secondEvent), 'second') : [];
    return [...started, ...firstEffects, ...secondEffects];
  };
}

/** Filters the second twin's effects other than messages: keeps host jobs, renames timers, and drops the rest. */
function secondTwinEffects(effect: Effect<unknown, unknown>): Effects {
  if (effect.type === 'ask') return [effect];
  if (effect.type !== 'setTimer' && effect.type !== 'cancelTimer') return [];
  return [{ ...effect, timer: twinTimerPrefix + effect.timer }];
}

function isTwinTimeout(event: Event<unknown>): boolean {
  return event.type === 'timeout' && event.timer.startsWith(twinTimerPrefix);
}

/** The event that the second twin gets for `event`; `null` for none. */
function secondTwinEvent(
  event: Event<unknown>,
  reorder: (requests: readonly ClientMessage[]) => readonly ClientMessage[],
): Event<unknown> | null {
  if (event.type === 'start') return null;
  if (event.type === 'timeout') {
    return isTwinTimeout(event)
      ? { ...event, timer: event.timer.slice(twinTimerPrefix.length) }
      : null;
  }
  if (event.type !== 'request') return event;
  const requests = reorder(event.requests);
  return requests.length > 0 ? { ...event, requests } : null;
}

/** Reverses the order of requests. A single request is held until the next one comes. */
function createReorderer(): (requests: readonly ClientMessage[]) => readonly ClientMessage[] {
  let heldRequest: ClientMessage | null = null;
  return (requests) => {
    const reversed = [...requests].reverse();
    if (heldRequest) reversed.push(heldRequest);
    heldRequest = null;
    if (reversed.length > 1) return reversed;
    heldRequest = reversed[0] ?? null;
    return [];
  };
}

const freshTimerPrefix = 'fresh ';

/**
 * A fresh replica runs in place of the honest one, which takes over again when the lie ends. So each has its own timers,
 * and those of the honest one are postponed until then. Otherwise it would wait for ever for a timer that has gone.
 */
function runWithEmptyDisk(liar: AnyLiarContext): Lie<unknown, unknown> {
  const fresh = liar.createTwin();
  const ticks = liar.timing.electionTicksMin;
  let hasStarted = false;
  const stepFresh = (event: Event<unknown>): Effects =>
    fresh
      .step(event)
      .filter(({ type }) => type !== 'persist' && type !== 'apply')
      .map((effect) =>
        'timer' in effect ? { ...effect, timer: freshTimerPrefix + effect.timer } : effect,
      );
  const routeTimeout = (timer: string): Effects =>
    timer.startsWith(freshTimerPrefix)
      ? stepFresh({ type: 'timeout', timer: timer.slice(freshTimerPrefix.length) })
      : [{ type: 'setTimer', timer, ticksMin: ticks, ticksMax: ticks }];
  return (event, step) => {
    const setsAllTimers = event.type === 'start' || event.type === 'wake';
    const effects: Effect<unknown, unknown>[] = setsAllTimers
      ? step(event).filter((effect) => !isSend(effect))
      : [];
    if (!hasStarted)
      effects.push(...stepFresh({ type: 'start', durable: new Map(), incarnation: 1 }));
    hasStarted = true;
    if (event.type === 'timeout') effects.push(...routeTimeout(event.timer));
    else if (event.type !== 'start') effects.push(...stepFresh(event));
    return effects;
  };
}
