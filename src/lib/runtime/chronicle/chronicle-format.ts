/**
 * The lines of a saved run that hold its chronicle: the events of the cluster, each with its time. Every later release
 * must read them. So unknown fields and events are ignored, a new field is optional, and a part that today's protocol
 * cannot read is left out alone.
 */
import * as v from 'valibot';
import { configurationSchema, summarySchema } from '#protocols/shared/contract/display/summary.ts';
import {
  batchSummarySchema,
  idsSchema,
  replicaMapSchema,
} from '#protocols/shared/contract/display/summary.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import {
  commandSchema,
  integerSchema,
  readModes,
  replicaIdSchema,
  resultSchema,
} from '#protocols/shared/contract/service/client.ts';
import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import { parseBoundedJson } from '#runtime/budget/bounded-json.ts';
import { inputBudgets } from '#runtime/budget/limits.ts';
import { linkFaultSchema } from '#runtime/controls/link-fault.ts';
import { digestsPerReportMax, executedDigestSchema } from '#runtime/host/trace/executed-digests.ts';
import {
  effectsPerKindMax,
  eventsPerBatchMax,
  wireCauseSchema,
  wireEffectSchema,
} from '#runtime/host/trace/trace-wire.ts';
import { deedSchema } from '#runtime/reports/desk-deeds.ts';
import { genesisSchema } from '#runtime/membership/genesis.ts';
import { machineReportSchema } from '#runtime/reports/machine.ts';
import { behavioursSchema } from '#runtime/reports/fault-declaration.ts';
import { clientReportSchema } from '#runtime/reports/operations.ts';
import { listOf } from '#runtime/room/recording/saved-run-format.ts';
import { storeEntriesPublishedMax } from '#runtime/tab/replica/store-publisher.ts';
import type { ClusterEvent } from '#runtime/cluster/cluster-events.ts';

/** Evidence as a file states it. A reader must verify it. */
export type ClaimedEvidence = {
  /** The member whose recording has it, in a migrated file. */
  readonly from?: MemberId;
} & (
  | {
      readonly type: 'convicted';
      readonly evidence: unknown;
      readonly holders: readonly MemberId[];
    }
  | { readonly type: 'forked'; readonly fork: v.InferOutput<typeof claimedForkSchema> }
);

export interface ChronicleEntry<
  Event = Exclude<ClusterEvent, { type: ClaimedEvidence['type'] }> | ClaimedEvidence,
> {
  /** When the observer learnt of the event, in ms since 1970 on its machine. */
  readonly at: number;
  readonly event: Event;
}

const { membersMax } = inputBudgets.run;
const textSchema = v.pipe(v.string(), v.maxLength(inputBudgets.chronicle.textCharactersMax));
const timeSchema = v.pipe(v.number(), v.minValue(0), v.maxValue(8.64e15));
const servedSchema = v.picklist(['log', ...readModes]);
const sideSchema = v.object({ replica: replicaIdSchema, votes: v.unknown() });
/** It keeps the words of the verdict, which an anonymous run needs. */
const claimedForkSchema = v.looseObject({
  sides: v.tuple([sideSchema, sideSchema]),
  verdict: v.looseObject({ grounds: v.optional(v.unknown(), []) }),
});

const orNull = <T>(schema: v.GenericSchema<unknown, T>) => v.fallback(v.nullable(schema), null);

/** A list without its unreadable items. */
const readableOf = <T>(item: v.GenericSchema<unknown, T>, lengthMax: number) =>
  v.pipe(
    listOf(orNull(item), lengthMax),
    v.transform((items) => items.filter((one) => one !== null)),
  );

function batchSchemaOf(name: RoomProtocolName) {
  const protocol = protocolNamed(name);
  const detail = protocol.detail && v.fallback(v.optional(protocol.detail), undefined);
  const step = v.object({
    number: integerSchema,
    at: timeSchema,
    lamport: integerSchema,
    cause: wireCauseSchema(protocol),
    effects: readableOf(wireEffectSchema(protocol), 8 * effectsPerKindMax),
    elided: integerSchema,
  });
  return v.object({
    type: v.literal('steps'),
    cluster: textSchema,
    incarnation: integerSchema,
    at: timeSchema,
    lamport: integerSchema,
    heard: replicaMapSchema(v.strictTuple([integerSchema, integerSchema])),
    summary: orNull(summarySchema(detail)),
    sent: v.pipe(v.record(textSchema, integerSchema), v.maxEntries(membersMax)),
    digests: v.exactOptional(listOf(executedDigestSchema, digestsPerReportMax)),
    events: readableOf(step, eventsPerBatchMax),
  });
}

const eventOf = <const Type extends string, const Fields extends v.ObjectEntries>(
  type: Type,
  fields: Fields,
) => v.object({ type: v.literal(type), ...fields });

const from = replicaIdSchema;

const commonEventSchemas = [
  eventOf('epoch', {
    genesis: genesisSchema,
    timing: v.object({
      heartbeatTicks: integerSchema,
      electionTicksMin: integerSchema,
      electionTicksMax: integerSchema,
      clientRetryTicks: integerSchema,
      flightTicks: integerSchema,
    }),
    self: v.nullable(replicaIdSchema),
    hasOperations: v.exactOptional(v.literal(true)),
  }),
  eventOf('machine', { from, report: v.object(machineReportSchema.entries) }),
  eventOf('faults', { from, faults: listOf(linkFaultSchema, membersMax) }),
  eventOf('store', {
    from,
    entries: listOf(v.strictTuple([textSchema, textSchema]), storeEntriesPublishedMax),
    total: integerSchema,
  }),
  eventOf('tab', {
    from,
    tab: v.object({
      isAway: v.boolean(),
      deviceAnswers: v.boolean(),
      botHost: v.nullable(replicaIdSchema),
      condition: v.nullable(v.union([machineReportSchema.entries.condition, v.literal('unknown')])),
    }),
  }),
  eventOf('membership', { configuration: configurationSchema }),
  eventOf('removed', { members: listOf(replicaIdSchema, inputBudgets.chronicle.membersMax) }),
  eventOf('partition', { sides: v.nullable(v.strictTuple([idsSchema, idsSchema])) }),
  eventOf('freeze', { isFrozen: v.boolean(), isByHand: v.boolean() }),
  eventOf('clockStop', { holders: idsSchema }),
  eventOf('deed', { from, deed: v.object({ ...deedSchema.entries, name: textSchema }) }),
  eventOf('declared', {
    from,
    declaration: v.object({
      behaviours: behavioursSchema,
      hasLied: v.boolean(),
      lostDisk: v.boolean(),
      lostWrites: v.boolean(),
    }),
  }),
  eventOf('convicted', { evidence: v.unknown(), holders: idsSchema }),
  eventOf('forked', { fork: claimedForkSchema }),
  eventOf('proposal', { digest: textSchema, signer: replicaIdSchema, batch: batchSummarySchema }),
  eventOf('doubt', { replica: replicaIdSchema, slot: integerSchema }),
  eventOf('operations', {
    from,
    epoch: integerSchema,
    roundTripMs: v.exactOptional(integerSchema),
    ...clientReportSchema.entries,
  }),
  eventOf('sent', {
    id: integerSchema,
    command: v.union([
      v.object({ op: v.literal('get'), key: textSchema, read: servedSchema }),
      commandSchema,
    ]),
  }),
  eventOf('answer', {
    answer: v.object({
      id: integerSchema,
      result: resultSchema,
      index: integerSchema,
      latencyMs: timeSchema,
      served: servedSchema,
      tentative: v.boolean(),
    }),
  }),
  eventOf('writing', { isWaiting: v.boolean() }),
  eventOf('notice', { text: textSchema, tone: v.picklist(['room', 'warning']) }),
] as const;

/** The form of the events in an epoch of `protocol`; with `null`, of those that need no protocol. */
export const eventSchemaOf = (protocol: RoomProtocolName | null): v.GenericSchema =>
  v.variant('type', [
    ...(protocol ? [eventOf('steps', { from, batch: batchSchemaOf(protocol) })] : []),
    ...commonEventSchemas,
  ]);

const lineSchema = v.object({ at: timeSchema, event: v.unknown() });

export const chronicleLineOf = ({ at, event }: ChronicleEntry<unknown>): object => ({
  type: 'event',
  at,
  event,
});

/** Reads the lines of a chronicle in their order, because the form of an event depends on the epoch before it. */
export class ChronicleReader {
  /** How many events this version could not read. */
  unread = 0;
  #schema = eventSchemaOf(null);

  /**
   * Returns `null` for an event that this version cannot read.
   * @throws OverBudgetError, or another error if `text` is no line of a chronicle
   */
  read(text: string): ChronicleEntry | null {
    const line = v.safeParse(lineSchema, parseBoundedJson(text));
    if (!line.success) throw new Error('a line has the wrong form');
    const parsed = v.safeParse(this.#schema, line.output.event, { abortEarly: true });
    if (!parsed.success) {
      this.unread++;
      return null;
    }
    const event = parsed.output as ChronicleEntry['event'];
    if (event.type === 'epoch') this.#schema = eventSchemaOf(event.genesis.protocol);
    return { at: line.output.at, event };
  }
}
