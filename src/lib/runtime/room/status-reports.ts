/** What a page reports about its machine and its store, besides the trace of its replica. */
import { limits } from '#protocols/shared/contract/limits.ts';
import type { ReplicaSettings } from '#runtime/controls/actions.ts';
import { isLinkFaulty, type LinkFault } from '#runtime/controls/link-fault.ts';
import type { FaultyMesh } from '#runtime/mesh/faults.ts';
import type { ReplicaMachineState } from '#runtime/tab/replica/replica-machine.ts';
import type { FromReplicaWorker } from '#runtime/tab/worker-messages.ts';
import type { EpochRun } from './epoch/epoch-run.ts';
import { storeReportEntriesMax, type StoreReport, storeReportAppendersMax } from './messages.ts';
import type { MachineReport, TabLagReport } from '#runtime/reports/machine.ts';
import { truncateText } from './moderation/writer-index.ts';
import { reportIntervalMs } from '#runtime/reports/machine.ts';

/** The report interval, doubled in a large room because everybody reports to everybody. */
export const reportIntervalMsFor = (members: number): number =>
  (members <= limits.smallRoomMax ? 1 : 2) * reportIntervalMs;

/** An unchanged report is repeated after this long, in ms, for screens that have missed it. */
const repeatMs = 3 * reportIntervalMs;
/** A trace shows that the seat is alive for this long, in ms. */
const tracedMsMax = 2 * reportIntervalMs;
/** Lags that differ by less than this, in ms, count as unchanged. */
const lagStepMs = 250;

/**
 * Suppresses regular reports that add nothing. In an idle room they would be a quarter of all frames, although a
 * running replica's trace already serves as its heartbeat.
 */
export class RedundantReportFilter {
  #sent = { text: '', at: -Infinity };
  #tracedAt = -Infinity;

  /** Records that the replica's trace was sent at `now`, in ms. */
  traced(now: number): void {
    this.#tracedAt = now;
  }

  /** Forces the next report to be sent, because some member may have missed the last one. */
  forget(): void {
    this.#sent = { text: '', at: -Infinity };
  }

  /** Whether to send `report` at `now`. If so, it counts as sent. */
  passes(report: MachineReport, now: number): boolean {
    const { lag } = report;
    const lags = lag && [lag.lagMs, lag.pageLagMs].map((ms) => Math.floor(ms / lagStepMs));
    const text = JSON.stringify([{ ...report, lag: { ...lag, lagMs: 0, pageLagMs: 0 } }, lags]);
    const isHeard = now - this.#tracedAt < tracedMsMax;
    if (isHeard && text === this.#sent.text && now - this.#sent.at < repeatMs) return false;
    this.#sent = { text, at: now };
    return true;
  }
}

export function buildMachineReport(
  run: EpochRun,
  { condition }: ReplicaMachineState,
  settings: ReplicaSettings,
  lag: TabLagReport | null,
): MachineReport {
  const { unstored } = run.lostWrites;
  const { waiting, held } = run.counts;
  return {
    type: 'machine',
    cluster: run.setting.cluster,
    condition,
    incarnation: run.machine?.incarnation ?? 0,
    ...settings,
    lag,
    ...(waiting !== null && { waiting }),
    ...(held > 0 && { held }),
    ...(unstored && { unstored }),
  };
}

/** The faults of this tab's links to the members of the cluster, with the cuts of a partition. */
export function declaredFaults({ membership }: EpochRun, mesh: FaultyMesh): readonly LinkFault[] {
  return membership.members.map((peer) => mesh.faultOf(peer)).filter(isLinkFaulty);
}

/** Reports the store's first entries, for members without a copy. Long values are truncated. */
export function buildStoreReport(
  run: EpochRun,
  { entries, writers, total }: Extract<FromReplicaWorker, { type: 'store' }>,
): StoreReport {
  let room = storeReportAppendersMax;
  return {
    type: 'store',
    cluster: run.setting.cluster,
    entries: entries
      .slice(0, storeReportEntriesMax)
      .map(([key, value]) => [key, truncateText(value)]),
    writers: writers.slice(0, storeReportEntriesMax).map(({ key: [...key], value, extension }) => {
      if (!extension) return { key, value };
      if (extension.by.length > room) return { key, value: null };
      room -= extension.by.length;
      return { key, value, extension: { from: extension.from, by: [...extension.by] } };
    }),
    total,
  };
}
