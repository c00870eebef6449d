/** Translates the state of simulated machines into the events of a cluster's model. */
import { isSame } from '#protocols/shared/kit/same.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { ClusterEvent } from '#runtime/cluster/cluster-events.ts';
import { seatIn, type ClusterState } from '#runtime/cluster/cluster-model.ts';
import { replicaSettingsOf } from '#runtime/controls/actions.ts';
import { Membership } from '#runtime/membership/membership.ts';
import type { ReplicaFrame, TimelineFrame } from './timeline-frame.ts';

/** What the model gets of a frame. */
export type ObservedFrame = Pick<TimelineFrame, 'replicas' | 'isFrozen' | 'desks' | 'holders'>;

/**
 * The events that bring `cluster` to the state of `replicas`.
 * @param changed those of `replicas` that may differ from what the model knows
 */
export function* frameEventsOf(
  cluster: ClusterState,
  { replicas, isFrozen, desks, holders }: ObservedFrame,
  changed: readonly ReplicaFrame[],
): Generator<ClusterEvent> {
  const { protocol, roster } = cluster.genesis;
  const { leaderTimers } = protocolNamed(protocol).terms;
  for (const frame of changed) {
    const { id: from, at, condition, summary, timers, unstored } = frame;
    const isTicking = condition === 'running' && !isFrozen && holders.length === 0;
    const running = isTicking && timers.find(({ name }) => leaderTimers.includes(name));
    const timer = running
      ? { setAt: at + running.leftTicks - running.ticks, ticks: running.ticks }
      : null;
    const settings = replicaSettingsOf(frame);
    const held = desks[replicas.indexOf(frame)]?.held.length ?? 0;
    const replica = { condition, summary, timer, settings, unstored, held };
    yield { type: 'observed', from, replica };
    const declaration = {
      behaviours: [...frame.lying],
      hasLied: frame.lies.length > 0,
      lostDisk: condition === 'wiped',
      lostWrites: frame.hasLostWrites,
    };
    if (!isSame(declaration, seatIn(cluster, from).declaration))
      yield { type: 'declared', from, declaration };
  }
  const membership = new Membership(roster.map(({ id }) => id));
  for (const { summary } of replicas) if (summary) membership.learn(summary);
  const { configuration } = membership.latest;
  if (!isSame(configuration, cluster.membership.latest.configuration))
    yield { type: 'membership', configuration };
}
