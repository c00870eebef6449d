/**
 * Removes impossible data from a seat's untrusted update (T4), such as replicas without a seat, or changes to a fixed
 * roster. The rest may still be false, but only about its sender.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import type { AnyOutline } from '#protocols/registry.ts';
import type { LinkFault } from '#runtime/controls/link-fault.ts';
import {
  effectsPerKindMax,
  type WireTraceEffect,
  type WireTraceEvent,
} from '#runtime/host/trace/trace-wire.ts';
import type { SeatUpdate, StepBatch } from './cluster-events.ts';

export interface ClusterRoster {
  readonly protocol: AnyOutline;
  readonly members: readonly ReplicaId[];
}

export function sanitizeSeatUpdate(update: SeatUpdate, cluster: ClusterRoster): SeatUpdate {
  switch (update.type) {
    case 'steps':
      return { ...update, batch: confinedBatch(update.batch, cluster) };
    case 'machine':
      return {
        ...update,
        report: { ...update.report, faults: toSeats(update.report.faults, cluster) },
      };
    case 'faults':
      return { ...update, faults: toSeats(update.faults, cluster) };
    case 'store':
      return { ...update, entries: [...new Map(update.entries)] };
  }
}

function confinedBatch(batch: StepBatch, cluster: ClusterRoster): StepBatch {
  return {
    ...batch,
    heard: only(batch.heard, cluster.members),
    summary: batch.summary && confinedSummary(batch.summary, cluster),
    events: batch.events.map((event) => ({ ...event, effects: confinedEffects(event, cluster) })),
  };
}

/** Bounds the sends of a step and their receivers, because the diagram draws an arrow for each receiver. */
function confinedEffects({ effects }: WireTraceEvent<unknown>, { members }: ClusterRoster) {
  let sends = 0;
  return effects.flatMap((effect): WireTraceEffect<unknown> | readonly [] => {
    if (effect.type !== 'send') return effect;
    const to = [...new Set(effect.to)].filter((id) => members.includes(id));
    return ++sends > effectsPerKindMax ? [] : { ...effect, to };
  });
}

function confinedSummary(
  summary: ReplicaSummary,
  { protocol, members }: ClusterRoster,
): ReplicaSummary {
  const { instances, lastWrite, keys = 0, ...rest } = summary;
  const isFixed = !protocol.operations.includes('changeMembership');
  const isLeaderless = protocol.terms.roleLegend.leader === null;
  return {
    ...rest,
    ...(protocol.instances && instances && { instances }),
    ...(!protocol.instances && lastWrite && { lastWrite }),
    ...(protocol.isUnordered && { keys }),
    ...(isFixed && { configuration: { voters: members, votersOld: [], learners: [] } }),
    role: isLeaderless && summary.role === 'leader' ? 'follower' : summary.role,
    log: [...new Map(summary.log.map((entry) => [entry.index, entry])).values()],
  };
}

/** Keeps only the faults of links to members of the cluster, and at most one for each member. */
const toSeats = (faults: readonly LinkFault[], { members }: ClusterRoster): readonly LinkFault[] =>
  members.flatMap((member) => faults.find(({ peer }) => peer === member) ?? []);

const only = <T>(record: Readonly<Record<string, T>>, keys: readonly string[]): Record<string, T> =>
  Object.fromEntries(Object.entries(record).filter(([key]) => keys.includes(key)));
