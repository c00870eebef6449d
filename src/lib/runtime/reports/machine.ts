/** What a page reports about the machine of its replica. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { delayMsMax } from '#protocols/shared/contract/timing.ts';
import { replicaSettingsSchema } from '#runtime/controls/actions.ts';
import { linkFaultSchema } from '#runtime/controls/link-fault.ts';
import { unstoredWritesSchema } from '#runtime/host/storage/disk-cache.ts';
import { clusterIdSchema } from '#runtime/host/wire/wire.ts';
import { membersMax } from '#runtime/membership/room-size.ts';

/** Pause between a tab's reports about its machine, in ms. After three missing reports its seat counts as stale. */
export const reportIntervalMs = 1_000;

/** The link faults that a person has set in their tab. */
export const linkFaultsSchema = v.pipe(
  v.array(linkFaultSchema),
  v.maxLength(membersMax),
  v.readonly(),
);

/** How smoothly a tab runs, as it measures itself and as its browser reports. */
const lagReportSchema = v.strictObject({
  /** How late messages reach its page, and how late the page's own timers fire, in ms. */
  lagMs: integerSchema,
  pageLagMs: integerSchema,
  presence: v.picklist(['visible', 'hidden', 'frozen', 'away']),
  /** How often the tab was suspended for seconds since the page loaded, and the last suspension's length in ms. */
  sleeps: integerSchema,
  sleptMs: integerSchema,
});
export type TabLagReport = v.InferOutput<typeof lagReportSchema>;

const delayReportSchema = v.strictObject({
  /** Whether the member's own device stalls, or a quorum of the others answers late. */
  cause: v.picklist(['device', 'links']),
  /** The longest recent stall or round trip. */
  ms: v.pipe(integerSchema, v.maxValue(delayMsMax)),
});
export type DelayReport = v.InferOutput<typeof delayReportSchema>;

/** A page's report about its replica's machine. It is sent with the trace, and the same faults cut it. */
export const machineReportSchema = v.strictObject({
  type: v.literal('machine'),
  cluster: clusterIdSchema,
  condition: v.picklist(['running', 'crashed', 'paused', 'starting', 'halted']),
  incarnation: integerSchema,
  ...replicaSettingsSchema.entries,
  faults: linkFaultsSchema,
  /** How smoothly the tab runs; `null` if several replicas share one page. */
  lag: v.nullable(lagReportSchema),
  /** The delay for which the replica's timeouts are stretched. Present while they are. */
  delay: v.exactOptional(delayReportSchema),
  /** The number of messages that wait for the replica. It is reported only while the room is frozen. */
  waiting: v.optional(integerSchema),
  /** The number of messages that its desk holds. Present while there are any. */
  held: v.exactOptional(integerSchema),
  /** Writes that a lying disk has acknowledged but not stored. Present while there are any, and after their loss. */
  unstored: v.exactOptional(unstoredWritesSchema),
});
export type MachineReport = v.InferOutput<typeof machineReportSchema>;
