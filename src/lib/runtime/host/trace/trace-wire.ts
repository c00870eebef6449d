/**
 * The wire format of traces for other screens: batches that fit one frame. Messages are replaced by their summaries, so
 * that the trace of a busy replica is never larger than its own traffic.
 */
import * as v from 'valibot';
import {
  clientIdSchema,
  clientReplySchema,
  commandSchema,
  integerSchema,
  isQuery,
  type ClientMessage,
  replicaIdSchema,
  resultSchema,
  writerSchema,
} from '#protocols/shared/contract/service/client.ts';
import { countedKindIds, leaderChangeTypes } from '#protocols/shared/contract/display/counts.ts';
import { bitSchema } from '#protocols/shared/contract/instances.ts';
import {
  replicaMapSchema,
  idsSchema,
  messageSummarySchema,
  summarySchema,
  type ReplicaSummary,
  batchSummarySchema,
  summarizeBatch,
} from '#protocols/shared/contract/display/summary.ts';
import type { ProtocolOutline } from '#protocols/shared/contract/protocol.ts';
import { ownerOf, type ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { OperatorRequest } from '#protocols/shared/contract/replica.ts';
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import {
  digestsPerReportMax,
  executedDigestSchema,
  type ExecutedDigest,
} from './executed-digests.ts';
import { reportedChangesMax, type LeaderChange } from './leader-change-tally.ts';
import type { LogicalMoment } from './logical-clock.ts';
import { safeMessageSummary } from './message-summary.ts';
import type { MessageTotals } from './message-tally.ts';
import { clusterIdSchema } from '../wire/wire.ts';
import type { ReplicaStepId, TracedEffect, TraceEvent } from './trace.ts';

/** The most effects of one kind that the trace of a step includes. The rest are only counted. */
export const effectsPerKindMax = 12;

/** Limits the work that one batch causes on every screen. An honest batch fills its frame before this limit. */
export const eventsPerBatchMax = 160;
/** The most client requests whose commands the trace of a step includes. */
const requestsPerStepMax = 2;

/** Replaces a timer name that the protocol's `terms` do not list. A lie or a student's file may use any name. */
const otherTimer = 'other';

const timerSchema = ({ timers, leaderTimers }: Terms) =>
  v.picklist([...Object.keys(timers), ...leaderTimers, otherTimer]);

const isNamed = (timer: string, { timers, leaderTimers }: Terms): boolean =>
  Object.hasOwn(timers, timer) || leaderTimers.includes(timer);

type Outline<N> = Pick<
  ProtocolOutline<unknown, unknown, N>,
  'events' | 'detail' | 'terms' | 'messageCounts'
>;

/** How much of each trace a member shows (room/traces/brief-trace.ts); `none` without a screen. */
export const traceDetailSchema = v.picklist(['none', 'brief', 'full']);
export type TraceDetail = v.InferOutput<typeof traceDetailSchema>;

export const replicaStepIdSchema: v.GenericSchema<unknown, ReplicaStepId> = v.strictTuple([
  integerSchema,
  integerSchema,
]);

export const wireCauseSchema = ({ terms }: Pick<Outline<unknown>, 'terms'>) =>
  v.variant('type', [
    v.strictObject({
      type: v.literal('start'),
      incarnation: integerSchema,
      records: integerSchema,
    }),
    v.strictObject({
      type: v.literal('receive'),
      from: replicaIdSchema,
      message: messageSummarySchema,
      sentIn: v.exactOptional(replicaStepIdSchema),
    }),
    v.strictObject({
      type: v.literal('timeout'),
      timer: timerSchema(terms),
      silentTicks: integerSchema,
    }),
    v.strictObject({ type: v.literal('wake'), elapsedTicks: integerSchema }),
    v.strictObject({ type: v.literal('edit') }),
    v.strictObject({
      type: v.literal('request'),
      requests: integerSchema,
      /** The commands of the first few requests, so that screens can show who wrote them before they reach a log. */
      first: v.pipe(
        v.array(v.strictObject({ batch: batchSummarySchema, writer: writerSchema })),
        v.maxLength(requestsPerStepMax),
      ),
    }),
    v.strictObject({
      type: v.literal('operate'),
      operation: v.variant('type', [
        v.strictObject({ type: v.literal('propose'), instance: integerSchema, value: bitSchema }),
        v.strictObject({ type: v.literal('toss') }),
        v.strictObject({ type: v.literal('transferLeadership'), to: replicaIdSchema }),
        v.strictObject({
          type: v.literal('changeMembership'),
          voters: idsSchema,
          learners: idsSchema,
        }),
      ]),
    }),
    v.strictObject({ type: v.literal('answer') }),
  ]);

export const wireEffectSchema = <N>({ terms, events }: Outline<N>) =>
  v.variant('type', [
    v.strictObject({ type: v.literal('send'), to: idsSchema, message: messageSummarySchema }),
    v.strictObject({
      type: v.literal('setTimer'),
      timer: timerSchema(terms),
      ticks: integerSchema,
    }),
    v.strictObject({ type: v.literal('cancelTimer'), timer: timerSchema(terms) }),
    v.strictObject({
      type: v.literal('apply'),
      index: integerSchema,
      command: v.nullable(commandSchema),
      writer: v.exactOptional(writerSchema),
      result: resultSchema,
    }),
    v.strictObject({ type: v.literal('restore'), index: integerSchema }),
    v.strictObject({ type: v.literal('reply'), to: clientIdSchema, reply: clientReplySchema }),
    v.strictObject({ type: v.literal('note'), note: events.schema }),
  ]);

const totalsSchema = (names: string[]) =>
  v.pipe(v.record(v.picklist(names), integerSchema), v.maxEntries(names.length));

/** The form of {@link TraceBatch} with one protocol's notes and details. It marks all untrusted text in a trace. */
export function traceBatchSchema<N>(protocol: Outline<N>): v.GenericSchema<unknown, TraceBatch<N>> {
  const leaderChangeSchema = v.strictObject({
    era: integerSchema,
    sent: totalsSchema(leaderChangeTypes(protocol.messageCounts)),
  });
  return v.strictObject({
    type: v.literal('steps'),
    cluster: clusterIdSchema,
    incarnation: integerSchema,
    at: integerSchema,
    lamport: integerSchema,
    heard: replicaMapSchema(v.strictTuple([integerSchema, integerSchema])),
    summary: summarySchema(protocol.detail),
    sent: totalsSchema(countedKindIds(protocol.messageCounts)),
    leaderChanges: v.exactOptional(
      v.pipe(v.array(leaderChangeSchema), v.maxLength(reportedChangesMax)),
    ),
    digests: v.exactOptional(
      v.pipe(v.array(executedDigestSchema), v.maxLength(digestsPerReportMax)),
    ),
    events: v.pipe(
      v.array(
        v.strictObject({
          number: integerSchema,
          at: integerSchema,
          lamport: integerSchema,
          cause: wireCauseSchema(protocol),
          effects: v.pipe(v.array(wireEffectSchema(protocol)), v.maxLength(8 * effectsPerKindMax)),
          elided: integerSchema,
        }),
      ),
      v.maxLength(eventsPerBatchMax),
    ),
  });
}

/** The events since the last batch (only a sample if the replica is busy), and the replica's state after them. */
export interface TraceBatch<N> {
  readonly type: 'steps';
  readonly cluster: string;
  readonly incarnation: number;
  /** Time of this batch, in ms since 1970 on the replica's own machine. */
  readonly at: number;
  /** `summary` includes all steps up to this Lamport time, and no later ones. */
  readonly lamport: number;
  /** The latest logical time received from each other replica. `summary` causally depends on those steps. */
  readonly heard: Readonly<Record<ReplicaId, LogicalMoment>>;
  readonly summary: ReplicaSummary;
  /** How many messages of each kind the replica has sent since it started. */
  readonly sent: MessageTotals;
  /** What the replica has sent for its last leader's changes, oldest first. Absent before the first. */
  readonly leaderChanges?: readonly LeaderChange[];
  /** Digests of what the replica has executed, for comparison with other replicas. */
  readonly digests?: readonly ExecutedDigest[];
  readonly events: readonly WireTraceEvent<N>[];
}

/** The cause of a step as screens get it: messages are summarized, and requests and disk records are counted. */
type WireTraceCause = v.InferOutput<ReturnType<typeof wireCauseSchema>>;

export interface WireTraceEvent<N> {
  readonly number: number;
  readonly at: number;
  readonly lamport: number;
  readonly cause: WireTraceCause;
  readonly effects: readonly WireTraceEffect<N>[];
  /** Number of omitted effects: of each kind, only the first few are shown, and the last `apply`. */
  readonly elided: number;
}
export type WireTraceEffect<N> = v.InferOutput<ReturnType<typeof wireEffectSchema<N>>>;

/** Converts an event to the form that is sent to other screens. */
export function toWireTraceEvent<M, S, N>(
  protocol: ProtocolOutline<M, S, N>,
  event: TraceEvent<M, N>,
): WireTraceEvent<N> {
  const { number, at, lamport, cause } = event;
  const effects: WireTraceEffect<N>[] = [];
  const counts: Record<string, number> = {};
  let elided = 0;
  // The last `apply` says how far the step has executed.
  const lastApply = event.effects.findLast(({ type }) => type === 'apply');
  for (const effect of event.effects) {
    const count = (counts[effect.type] = (counts[effect.type] ?? 0) + 1);
    const isKept = count <= effectsPerKindMax || effect === lastApply;
    const shown = isKept ? toWireEffect(protocol, effect) : null;
    if (shown) effects.push(shown);
    else elided++;
  }
  return { number, at, lamport, cause: toWireCause(protocol, cause), effects, elided };
}

function toWireCause<M, S, N>(
  protocol: ProtocolOutline<M, S, N>,
  cause: TraceEvent<M, N>['cause'],
): WireTraceEvent<N>['cause'] {
  switch (cause.type) {
    case 'receive':
      return { ...cause, message: safeMessageSummary(protocol, cause.message) };
    case 'timeout':
      return isNamed(cause.timer, protocol.terms) ? cause : { ...cause, timer: otherTimer };
    case 'request':
      return { type: 'request', requests: cause.requests.length, first: firstOf(cause.requests) };
    case 'operate':
      return { type: 'operate', operation: copyOf(cause.operation) };
    case 'answer':
      return { type: 'answer' };
    default:
      return cause;
  }
}

const firstOf = (requests: readonly ClientMessage[]) =>
  requests
    .slice(0, requestsPerStepMax)
    .flatMap((request) =>
      isQuery(request) ? [] : { batch: summarizeBatch([request]), writer: ownerOf(request.client) },
    );

function copyOf(
  operation: OperatorRequest,
): Extract<WireTraceCause, { type: 'operate' }>['operation'] {
  if (operation.type !== 'changeMembership') return operation;
  return { ...operation, voters: [...operation.voters], learners: [...operation.learners] };
}

function toWireEffect<M, S, N>(
  protocol: ProtocolOutline<M, S, N>,
  effect: TracedEffect<M, N>,
): WireTraceEffect<N> | null {
  switch (effect.type) {
    case 'persist':
    case 'take':
    case 'ask':
      return null;
    case 'send':
      return {
        ...effect,
        to: [...effect.to],
        message: safeMessageSummary(protocol, effect.message),
      };
    case 'setTimer':
    case 'cancelTimer':
      return isNamed(effect.timer, protocol.terms) ? effect : { ...effect, timer: otherTimer };
    default:
      return effect;
  }
}
