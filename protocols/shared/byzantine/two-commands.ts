/**
 * An equivocating leader needs two pending commands, one for each half of the cluster. Clients sign their commands, so it
 * cannot invent one.
 */
import type { Lie } from '#protocols/shared/checking/behaviour.ts';
import {
  isQuery,
  type ClientRequest,
  type SignedRequest,
} from '#protocols/shared/contract/service/client.ts';
import type { Effect, Event } from '#protocols/shared/contract/replica.ts';
import type { Timing } from '#protocols/shared/contract/timing.ts';
import { requestKey, type Batch } from '#protocols/shared/kit/requests/signed-batch.ts';

/** The forecast for an equivocation in a protocol whose replicas relay a proposal when they see a vote for another. */
export const comparisonText =
  'The others compare what they got, and convict you. If a fault keeps them from comparing, there is no proof.';

const secondCommandTimer = 'byzantine second command';

/** Replicas forward their clients' commands in `requests`. */
interface RequestsMessage {
  readonly type: string;
  readonly requests?: Batch;
}

/**
 * Holds back a first command until a second one arrives, or until the other replicas would soon time out.
 * @param isIdleLeader whether the honest replica would propose a command at once, and has no other
 */
export function awaitTwoCommands<M extends RequestsMessage, N>(
  { electionTicksMin }: Timing,
  isIdleLeader: () => boolean,
): Lie<M, N> {
  const ticks = Math.floor((electionTicksMin * 2) / 3);
  const heldEvents: Event<M>[] = [];
  return (event, step) => {
    const release = (): Effect<M, N>[] =>
      heldEvents.splice(0).flatMap(splitFirstRequest).flatMap(step);
    if (event.type === 'timeout' && event.timer === secondCommandTimer) return release();
    // The timer is lost when the machine sleeps, so release the held commands now.
    if (event.type === 'wake') return [...step(event), ...release()];
    if (commandsIn(event).length === 0 || !isIdleLeader()) return step(event);
    heldEvents.push(event);
    const hasTwo = new Set(heldEvents.flatMap(commandsIn).map(requestKey)).size > 1;
    if (hasTwo) return [{ type: 'cancelTimer', timer: secondCommandTimer }, ...release()];
    return heldEvents.length > 1
      ? []
      : [{ type: 'setTimer', timer: secondCommandTimer, ticksMin: ticks, ticksMax: ticks }];
  };
}

function commandsIn(event: Event<RequestsMessage>): readonly ClientRequest[] {
  if (event.type === 'request')
    return event.requests.flatMap((request) => (isQuery(request) ? [] : request));
  return event.type === 'receive' ? (event.message.requests ?? []) : [];
}

/** Gives the first request its own event, because requests that arrive together would go into one batch. */
function splitFirstRequest<M>(event: Event<M>): Event<M>[] {
  if (event.type !== 'request' || event.requests.length < 2) return [event];
  const parts = [event.requests.slice(0, 1), event.requests.slice(1)];
  return parts.map((requests) => ({ ...event, requests }));
}

/** The second batch of an equivocation: the same commands in reverse order, or another pending command, or none. */
export function conflictingBatch(batch: Batch, waiting: Iterable<SignedRequest>): Batch {
  if (batch.length > 1) return batch.toReversed();
  const batchKeys = batch.map(requestKey);
  for (const request of waiting) if (!batchKeys.includes(requestKey(request))) return [request];
  return [];
}
