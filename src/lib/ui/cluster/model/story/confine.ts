/**
 * Removes from a seat's update what no replica can report (T4): replicas that have no seat, and a roster that cannot
 * change. What is left can be false, but only about its sender.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/summary.ts';
import type { AnyOutline } from '#protocols/registry.ts';
import type { LinkFault } from '#runtime/controls/link-fault.ts';
import {
  shownOfAKind,
  type ShownEffect,
  type ShownEvent,
  type TraceBatch,
} from '#runtime/host/trace-wire.ts';
import type { SeatNews } from './causal-order.ts';

export interface KnownSeats {
  readonly protocol: AnyOutline;
  readonly members: readonly ReplicaId[];
}

export function confined(news: SeatNews, cluster: KnownSeats): SeatNews {
  switch (news.type) {
    case 'steps':
      return { ...news, batch: confinedBatch(news.batch, cluster) };
    case 'machine':
      return { ...news, report: { ...news.report, faults: toSeats(news.report.faults, cluster) } };
    case 'faults':
      return { ...news, faults: toSeats(news.faults, cluster) };
    case 'store':
      return { ...news, entries: [...new Map(news.entries)] };
  }
}

function confinedBatch(batch: TraceBatch<unknown>, cluster: KnownSeats): TraceBatch<unknown> {
  return {
    ...batch,
    heard: only(batch.heard, cluster.members),
    summary: confinedSummary(batch.summary, cluster),
    events: batch.events.map((event) => ({ ...event, effects: confinedEffects(event, cluster) })),
  };
}

/** Each receiver of a message becomes an arrow in the diagram. */
function confinedEffects({ effects }: ShownEvent<unknown>, { members }: KnownSeats) {
  let sends = 0;
  return effects.flatMap((effect): ShownEffect<unknown> | readonly [] => {
    if (effect.type !== 'send') return effect;
    const to = [...new Set(effect.to)].filter((id) => members.includes(id));
    return ++sends > shownOfAKind ? [] : { ...effect, to };
  });
}

function confinedSummary(
  summary: ReplicaSummary,
  { protocol, members }: KnownSeats,
): ReplicaSummary {
  const { instances, keys = 0, ...rest } = summary;
  const isFixed = !protocol.operations.includes('changeMembership');
  const isLeaderless = protocol.terms.legend.leader === null;
  return {
    ...rest,
    ...(protocol.instances && instances && { instances }),
    ...(protocol.isUnordered && { keys }),
    ...(isFixed && { configuration: { voters: members, votersOld: [], learners: [] } }),
    role: isLeaderless && summary.role === 'leader' ? 'follower' : summary.role,
    log: [...new Map(summary.log.map((entry) => [entry.index, entry])).values()],
  };
}

/** One fault for each seat at most. */
const toSeats = (faults: readonly LinkFault[], { members }: KnownSeats): readonly LinkFault[] =>
  members.flatMap((member) => faults.find(({ peer }) => peer === member) ?? []);

const only = <T>(record: Readonly<Record<string, T>>, keys: readonly string[]): Record<string, T> =>
  Object.fromEntries(Object.entries(record).filter(([key]) => keys.includes(key)));
