/** Building blocks of lies: small changes to the effects of an honest step. */
import type { Behaviour, Lie, LiarContext } from '#protocols/shared/checking/behaviour.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect, Event } from '#protocols/shared/contract/replica.ts';
import { isSend } from './liar.ts';

type Roster = Pick<LiarContext<unknown, unknown, unknown>, 'voters' | 'self'>;

/** The victims: the members in `to`, or all others. Never the liar itself, whose own copy must stay correct. */
export function victimsOf({ to }: Behaviour, { voters, self }: Roster): ReplicaId[] {
  return voters.filter((id, index) => id !== self && (to === null || to.includes(index)));
}

/**
 * The replicas that get the second version of an equivocation: those in `to`, or else those with an odd roster index. If
 * only the liar has an odd index, the last other replica gets it.
 */
export function equivocationVictims(behaviour: Behaviour, roster: Roster): ReplicaId[] {
  const victims = victimsOf(behaviour, roster);
  if (behaviour.to !== null) return victims;
  const oddVictims = victims.filter((id) => roster.voters.indexOf(id) % 2 === 1);
  return oddVictims.length > 0 ? oddVictims : victims.slice(-1);
}

/** Lets the malformed messages of another lie go past `lie`, which may then read every message that it sees. */
export function skippingMalformed<M, N>(lie: Lie<M, N>): Lie<M, N> {
  const isSkipped = (effect: Effect<M, N>) => isSend(effect) && isMalformed(effect.message);
  return (event, step) => {
    const skipped: Effect<M, N>[] = [];
    const effects = lie(event, (input) => {
      const outputs = step(input);
      skipped.push(...outputs.filter(isSkipped));
      return outputs.filter((effect) => !isSkipped(effect));
    });
    return [...effects, ...skipped];
  };
}

/** Splits `to` into the receivers of the first version of a message and of the second. Accomplices get both. */
export function splitAudience(
  to: readonly ReplicaId[],
  victims: readonly ReplicaId[],
  accomplices: readonly ReplicaId[],
): readonly [first: ReplicaId[], second: ReplicaId[]] {
  const isAccomplice = (id: ReplicaId): boolean => accomplices.includes(id);
  return [
    to.filter((id) => !victims.includes(id) || isAccomplice(id)),
    to.filter((id) => victims.includes(id) || isAccomplice(id)),
  ];
}

/** The other Byzantine replicas that collude with this liar. */
export function accomplicesOf({ with: indices }: Behaviour, { voters, self }: Roster): ReplicaId[] {
  return voters.filter((id, index) => id !== self && indices.includes(index));
}

/** Passes every honest message to victims through `edit`. Messages to others and to itself stay unchanged. */
export function editSends<M, N>(
  victims: readonly ReplicaId[],
  edit: (message: M, to: readonly ReplicaId[]) => readonly Effect<M, N>[],
): Lie<M, N> {
  return (event, step) => step(event).flatMap((effect) => editSend(effect, victims, edit));
}

/** {@link editSends} for one effect. An effect that is no message to a victim stays as it is. */
export function editSend<M, N>(
  effect: Effect<M, N>,
  victims: readonly ReplicaId[],
  edit: (message: M, to: readonly ReplicaId[]) => readonly Effect<M, N>[],
): readonly Effect<M, N>[] {
  if (!isSend(effect) || isMalformed(effect.message)) return [effect];
  const [targeted, untargeted] = splitReceivers(effect.to, victims);
  if (targeted.length === 0) return [effect];
  const edited = edit(effect.message, targeted);
  return untargeted.length > 0 ? [{ ...effect, to: untargeted }, ...edited] : edited;
}

const malformedMessages = new WeakSet<object>();

/** Marks a value that may not be a valid message, so that other lies do not try to read it. */
export function markMalformed(value: object): object {
  malformedMessages.add(value);
  return value;
}

function isMalformed(message: unknown): boolean {
  return typeof message === 'object' && message !== null && malformedMessages.has(message);
}

/** Splits `to` into the replicas that are in `subset`, and the rest. */
export function splitReceivers(
  to: readonly ReplicaId[],
  subset: readonly ReplicaId[],
): [ReplicaId[], ReplicaId[]] {
  return [to.filter((id) => subset.includes(id)), to.filter((id) => !subset.includes(id))];
}

/** Sends one message to several replicas. */
export function send<M, N>(to: readonly ReplicaId[], message: M): Effect<M, N>[] {
  return to.length > 0 ? [{ type: 'send', to, message }] : [];
}

/** The event with its clients' requests changed. */
export function withRequests<M>(
  event: Event<M>,
  change: (
    requests: Extract<Event<M>, { type: 'request' }>['requests'],
  ) => Extract<Event<M>, { type: 'request' }>['requests'],
): Event<M> {
  return event.type === 'request' ? { ...event, requests: change(event.requests) } : event;
}
