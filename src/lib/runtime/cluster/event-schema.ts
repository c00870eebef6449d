/**
 * Defines the events of a cluster. Saved runs store them, and every later release must read those. So a field may be
 * added as an optional one, but never renamed or given another meaning. Unknown fields are ignored, and a part that
 * today's protocol cannot read is left out alone.
 */
import * as v from 'valibot';
import {
  batchSummarySchema,
  configurationSchema,
  idsSchema,
  replicaMapSchema,
  summarySchema,
  type ReplicaSummary,
} from '#protocols/shared/contract/display/summary.ts';
import {
  commandSchema,
  integerSchema,
  readModes,
  replicaIdSchema,
  resultSchema,
} from '#protocols/shared/contract/service/client.ts';
import {
  isAdminCommand,
  type Command,
  type StoreCommand,
} from '#protocols/shared/contract/service/commands.ts';
import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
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
import { partitionSidesSchema } from '#runtime/membership/partition.ts';
import { machineReportSchema } from '#runtime/reports/machine.ts';
import { behavioursSchema } from '#runtime/reports/fault-declaration.ts';
import { clientReportSchema } from '#runtime/reports/operations.ts';
import { listOf } from '#runtime/budget/list-schema.ts';
import { storeEntriesPublishedMax } from '#runtime/tab/replica/store-publisher.ts';

const { membersMax } = inputBudgets.run;
const textSchema = v.pipe(v.string(), v.maxLength(inputBudgets.chronicle.textCharactersMax));
export const timeSchema = v.pipe(v.number(), v.minValue(0), v.maxValue(8.64e15));
const servedSchema = v.picklist(['log', ...readModes]);
const sideSchema = v.object({ replica: replicaIdSchema, votes: v.unknown() });
/** It keeps the words of the verdict, which an anonymous run needs. */
const claimedForkSchema = v.looseObject({
  sides: v.tuple([sideSchema, sideSchema]),
  verdict: v.looseObject({ grounds: v.optional(v.unknown(), []) }),
});

const readonlyListOf = <T>(item: v.GenericSchema<unknown, T>, lengthMax: number) =>
  v.pipe(listOf(item, lengthMax), v.readonly());
const membersSchema = v.pipe(idsSchema, v.readonly());

const orNull = <T>(schema: v.GenericSchema<unknown, T>) => v.fallback(v.nullable(schema), null);

/** A list without its unreadable items. */
const readableOf = <T>(item: v.GenericSchema<unknown, T>, lengthMax: number) =>
  v.pipe(
    listOf(orNull(item), lengthMax),
    v.transform((items) => items.filter((one) => one !== null)),
    v.readonly(),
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
    heard: replicaMapSchema(v.pipe(v.strictTuple([integerSchema, integerSchema]), v.readonly())),
    /** `null` where a saved run lacks the replica's state. */
    summary: orNull(summarySchema(detail)),
    sent: v.pipe(v.record(textSchema, integerSchema), v.maxEntries(membersMax)),
    digests: v.exactOptional(
      readonlyListOf(v.pipe(executedDigestSchema, v.readonly()), digestsPerReportMax),
    ),
    events: readableOf(step, eventsPerBatchMax),
  });
}

const eventOf = <const Type extends string, const Fields extends v.ObjectEntries>(
  type: Type,
  fields: Fields,
) => v.object({ type: v.literal(type), ...fields });

const from = replicaIdSchema;
/** Set where a chronicle restates a report: how long ago it arrived, in ms. */
const agoMs = v.exactOptional(timeSchema);
const configuration: v.GenericSchema<unknown, ReplicaSummary['configuration']> =
  configurationSchema;
const isWrite = (command: Command): command is Exclude<StoreCommand, { op: 'get' }> =>
  command.op !== 'get' && !isAdminCommand(command);

const commonEventSchemas = [
  // An epoch begins for the observer. After a reload, the same epoch begins again.
  eventOf('epoch', {
    genesis: genesisSchema,
    timing: v.object({
      heartbeatTicks: integerSchema,
      electionTicksMin: integerSchema,
      electionTicksMax: integerSchema,
      clientRetryTicks: integerSchema,
      flightTicks: integerSchema,
    }),
    /**
     * Whom to believe. The reports of this member count alone, and those of others only when enough seats confirm them
     * (corroboration.ts). With `null`, every report counts alone.
     */
    self: v.nullable(replicaIdSchema),
    /** Set if clients report their operations. Older chronicles have only the observer's `sent` and `answer`. */
    hasOperations: v.exactOptional(v.literal(true)),
  }),
  eventOf('machine', { from, agoMs, report: v.object(machineReportSchema.entries) }),
  // The faults that a member has set on its own links. A watcher may have some too.
  eventOf('faults', { from, faults: readonlyListOf(linkFaultSchema, membersMax) }),
  eventOf('store', {
    from,
    /** The latest keys with their values, newest first. */
    entries: readonlyListOf(
      v.pipe(v.strictTuple([textSchema, textSchema]), v.readonly()),
      storeEntriesPublishedMax,
    ),
    total: integerSchema,
  }),
  // What the observer knows of the tab of a seat, apart from that tab's reports.
  eventOf('tab', {
    from,
    tab: v.object({
      /** Whether the tab has left the room, or its link is silent. */
      isAway: v.boolean(),
      /** Whether the device of a silent tab still answers. */
      deviceAnswers: v.boolean(),
      /** For a bot, the member in whose tab it runs. */
      botHost: v.nullable(replicaIdSchema),
      /** The condition of the observer's own replica; `null` for other seats. */
      condition: v.nullable(v.union([machineReportSchema.entries.condition, v.literal('unknown')])),
    }),
  }),
  eventOf('membership', { configuration }),
  // All members that a facilitator has removed. Nothing that they have reported counts.
  eventOf('removed', {
    members: readonlyListOf(replicaIdSchema, inputBudgets.chronicle.membersMax),
  }),
  eventOf('partition', { sides: v.nullable(partitionSidesSchema) }),
  eventOf('freeze', { isFrozen: v.boolean(), isByHand: v.boolean() }),
  // The seats whose desks have stopped all clocks. Messages still travel.
  eventOf('clockStop', { holders: membersSchema }),
  // What a seat says that it has done at its message desk.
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
  // Evidence, and the replicas that claim to have received all of it. It comes again for new holders.
  eventOf('convicted', { evidence: v.unknown(), holders: membersSchema }),
  // It comes again when more is known.
  eventOf('forked', { fork: claimedForkSchema }),
  // The commands behind a digest in a proof. The observer has hashed them.
  eventOf('proposal', { digest: textSchema, signer: replicaIdSchema, batch: batchSummarySchema }),
  // `replica` claims another decision of `slot` than the observer's replica, and has not shown votes for it.
  eventOf('doubt', { replica: replicaIdSchema, slot: integerSchema }),
  // What the client of `from` says about its operations in the epoch with this number.
  eventOf('operations', {
    from,
    epoch: integerSchema,
    /** Set if it answers a question of this tab: how long ago that was sent, in ms. */
    roundTripMs: v.exactOptional(integerSchema),
    ...clientReportSchema.entries,
  }),
  // The observer's person sends a command, and gets its answer.
  eventOf('sent', {
    id: integerSchema,
    command: v.union([
      v.object({ op: v.literal('get'), key: textSchema, read: servedSchema }),
      v.pipe(commandSchema, v.guard(isWrite)),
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
  // Whether an automatic write of the observer waits for its answer.
  eventOf('writing', { isWaiting: v.boolean() }),
  // A line for the list of events, such as a facilitator's order.
  eventOf('notice', { text: textSchema, tone: v.picklist(['room', 'warning']) }),
] as const;

/** The form of the events in an epoch of `protocol`; with `null`, of those that need no protocol. */
export const eventSchemaOf = (protocol: RoomProtocolName | null) =>
  v.variant('type', [
    ...(protocol ? [eventOf('steps', { from, agoMs, batch: batchSchemaOf(protocol) })] : []),
    ...commonEventSchemas,
  ]);
