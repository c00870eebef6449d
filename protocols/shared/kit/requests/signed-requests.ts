/** What every protocol with signed requests does with them: it forwards them, and applies them once they are decided. */
import {
  isQuery,
  type ClientMessage,
  type SignedRequest,
} from '#protocols/shared/contract/service/client.ts';
import type { epochEnded, NoteOf, repeated } from '#protocols/shared/contract/display/events.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { Effect, Ticks } from '#protocols/shared/contract/replica.ts';
import { isDuplicateRequest, type Service } from '#protocols/shared/contract/service/service.ts';
import type { RequestOutcome } from '#protocols/shared/contract/service/sessions.ts';
import { writerOf } from '#protocols/shared/contract/display/summary.ts';
import { takeTurn, type TurnState } from '../turns.ts';
import { broadcastBytesMax, sendingTicks } from './bandwidth.ts';
import type { RequestPool } from './request-pool.ts';
import { broadcastLoadOf, firstBatch, type Batch } from './signed-batch.ts';

/** Whether a client's message is a request that carries its signature. The host has checked that signature. */
export function hasClientSignature(message: ClientMessage): message is SignedRequest {
  return !isQuery(message) && 'proof' in message;
}

/** The part of a replica that is needed to forward requests. */
interface ForwardingReplica {
  readonly effects: {
    push(effect: Effect<{ readonly type: 'REQUEST'; readonly requests: Batch }, never>): unknown;
  };
}

/** Sends requests to other replicas, in as many messages as they need. */
export function forwardRequests(
  replica: ForwardingReplica,
  to: readonly ReplicaId[],
  requests: Batch,
): void {
  let rest = requests;
  while (rest.length > 0) {
    const batch = firstBatch(rest);
    replica.effects.push({ type: 'send', to, message: { type: 'REQUEST', requests: batch } });
    rest = rest.slice(batch.length);
  }
}

/** Fewer receivers do not get more each, so that resent requests leave most of a downlink to the votes. */
const sharesMin = 5;

/**
 * Sends the first of the waiting requests again, in case the receivers missed them. All replicas may do this at the
 * same time, so together they send about one broadcast. If a single request is too long for that, they take turns: each
 * call reaches only some receivers, and n calls reach all (K27).
 */
export function resendWaitingRequests(
  replica: ForwardingReplica & { readonly state: TurnState },
  receivers: readonly ReplicaId[],
  waiting: Iterable<SignedRequest>,
): void {
  const { state } = replica;
  const { voters } = state.setting;
  const copies = voters.length * Math.max(receivers.length, sharesMin);
  const batch = firstBatch(waiting, copies);
  if (batch.length === 0) return;
  const turns = Math.ceil(broadcastLoadOf(batch, copies));
  const to = receivers.filter((id) => takeTurn(state, 'requests', id, turns));
  if (to.length > 0) forwardRequests(replica, to, batch);
}

/** Whether this replica relays a proposal that `to` lacks. All its peers are asked, so they take turns with a large one (K27). */
export function takeTurnToRelay(state: TurnState, to: ReplicaId, batch: Batch): boolean {
  const peers = state.setting.voters.length - 1;
  const turns = Math.ceil(broadcastLoadOf(batch, peers * sharesMin));
  // At least two peers have each turn, since one may lack the proposal too.
  return takeTurn(state, 'proposal', to, Math.min(turns, Math.floor(peers / 2)));
}

/** The parts of a replica that are needed to estimate its leader's next batch. */
export interface WaitingReplica {
  readonly state: { readonly requests: RequestPool; readonly lastBatch?: Batch };
  readonly context: Pick<ReplicaContext, 'voters' | 'timing'>;
}

/**
 * The extra time that a leader gets to send its next batch (K27): twice what a phone needs, since it shares the air. It
 * counts whole seconds, so a batch of less than half a broadcast gets none.
 */
export function sendingAllowance({ state, context: { voters, timing } }: WaitingReplica): Ticks {
  const broadcastTicks = sendingTicks(broadcastBytesMax);
  // Such short timeouts are chosen for links that are faster than a phone's.
  if (timing.electionTicksMin < broadcastTicks) return 0;
  const copies = voters.length - 1;
  const loads = [state.requests.roundRobin(), state.lastBatch ?? []].map((requests) =>
    broadcastLoadOf(firstBatch(requests, copies), copies),
  );
  return Math.floor(2 * Math.max(...loads)) * broadcastTicks;
}

type AppliedNote = NoteOf<{ repeated: typeof repeated; epochEnded: typeof epochEnded }>;

/** The parts of a replica that are needed to apply a request. */
interface ExecutingReplica {
  /** `executedCount` is the number of commands executed so far. */
  readonly state: { executedCount: number };
  readonly context: { readonly service: Service };
  readonly effects: { push(effect: Effect<never, AppliedNote>): unknown };
}

/**
 * Gives a decided request the next index, and reports its result to the host and the screens. The caller answers the
 * client.
 *
 * @param execute executes the request at that index, or returns the outcome that it has already
 */
export function applyRequest(
  replica: ExecutingReplica,
  request: SignedRequest,
  execute: (index: number) => RequestOutcome,
): RequestOutcome {
  const { state, effects } = replica;
  const { service } = replica.context;
  const wasStopped = service.isStopped;
  const index = ++state.executedCount;
  const outcome = execute(index);
  effects.push({
    type: 'apply',
    index,
    command: request.command,
    result: outcome.result,
    ...writerOf([request]),
  });
  if (isDuplicateRequest(outcome, index)) {
    effects.push({ type: 'note', note: { note: 'repeated', index, first: outcome.index } });
  }
  if (service.isStopped && !wasStopped) {
    effects.push({ type: 'note', note: { note: 'epochEnded', index, digest: service.digest() } });
  }
  return outcome;
}
