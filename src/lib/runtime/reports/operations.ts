/** What a client tells the room about its operations. All of it is that client's claim (T4). */
import * as v from 'valibot';
import { idsSchema } from '#protocols/shared/contract/display/summary.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import {
  clientIdSchema,
  commandSchema,
  integerSchema,
  readModes,
  resultSchema,
} from '#protocols/shared/contract/service/client.ts';
import { isAdminCommand } from '#protocols/shared/contract/service/commands.ts';
import { clusterIdSchema } from '#runtime/host/wire/wire.ts';

/** The most operations in one report. */
export const operationsPerReportMax = 32;
/** The most clients that one report lists as executed. Each page load creates a new client. */
export const executedClientsMax = 128;

/** Times are ms on the client's clock. A call is rounded down and an answer up, so the real operation lies between them. */
const operationSchema = v.pipe(
  v.strictObject({
    /** Counts the client's operations from 0, so that a gap shows. */
    number: integerSchema,
    command: commandSchema,
    /** How it is served: as requested, and after the answer as it really was. */
    served: v.picklist(['log', ...readModes]),
    calledAt: integerSchema,
    /** Absent until the client has sent it. */
    request: v.exactOptional(
      v.strictObject({
        /** The number by which replies name it. */
        seq: integerSchema,
        to: idsSchema,
        /** When the client first sent it again, and all replicas that it has asked since. */
        again: v.exactOptional(v.strictObject({ at: integerSchema, to: idsSchema })),
      }),
    ),
    answer: v.exactOptional(
      v.strictObject({
        at: integerSchema,
        result: resultSchema,
        /** Its position in the log; 0 if it has none. */
        index: integerSchema,
        tentative: v.exactOptional(v.literal(true)),
      }),
    ),
  }),
  v.check(({ calledAt, answer }) => !answer || answer.at >= calledAt, 'answered before the call'),
  v.check(({ command }) => !isAdminCommand(command), 'an order is no operation'),
);
export type ReportedOperation = v.InferOutput<typeof operationSchema>;
type Request = NonNullable<ReportedOperation['request']>;

/** `request` after the client has sent it to `to`. It is the same object if that tells nothing new. */
export function requestAfterSend(
  request: Request | undefined,
  { seq, to, at }: { readonly seq: number; readonly to: readonly ReplicaId[]; readonly at: number },
): Request {
  if (!request) return { seq, to: [...new Set(to)] };
  const before = request.again ?? { at, to: [] };
  const all = [...new Set([...before.to, ...to])];
  return all.length > before.to.length ? { ...request, again: { ...before, to: all } } : request;
}

/** The part of a report that a chronicle keeps. */
export const clientReportSchema = v.strictObject({
  client: clientIdSchema,
  /** The client's clock when it sent the report. */
  now: integerSchema,
  /** How many operations it has called so far. */
  total: integerSchema,
  /** Set if the device has slept, or its clock was set, since the client began. */
  isUneven: v.exactOptional(v.literal(true)),
  /** Set if the client ends with this report. */
  isLast: v.exactOptional(v.literal(true)),
  /** On request: the clients whose commands the sender's replica has executed. */
  executed: v.exactOptional(v.pipe(v.array(clientIdSchema), v.maxLength(executedClientsMax))),
  operations: v.pipe(v.array(operationSchema), v.maxLength(operationsPerReportMax)),
});
export type ClientReport = v.InferOutput<typeof clientReportSchema>;

/** Each call, retry and answer raises a client's *revision*. A report has the operations that changed in a range of these. */
export const operationsSchema = v.strictObject({
  type: v.literal('operations'),
  cluster: clusterIdSchema,
  since: integerSchema,
  upTo: integerSchema,
  hasMore: v.exactOptional(v.literal(true)),
  /** The number of the `operationsWanted` that this answers. */
  question: v.exactOptional(integerSchema),
  ...clientReportSchema.entries,
});
export type OperationsMessage = v.InferOutput<typeof operationsSchema>;

/** Asks for the changes after revision `since`, or for all if the receiver's client is not `client`. */
export const operationsWantedSchema = v.strictObject({
  type: v.literal('operationsWanted'),
  cluster: clusterIdSchema,
  question: integerSchema,
  client: v.nullable(clientIdSchema),
  since: integerSchema,
  wantsExecuted: v.boolean(),
});
export type OperationsWantedMessage = v.InferOutput<typeof operationsWantedSchema>;
