/** Converts simulation frames to pictures for the stage: the true state, or only what one replica can know. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { noReplicaSettings } from '#runtime/controls/actions.ts';
import { isLinkCut } from '#runtime/controls/link-fault.ts';
import { safeMessageSummary } from '#runtime/host/trace/message-summary.ts';
import type { PartitionSides } from '#runtime/membership/partition.ts';
import { epochTimingOf, type Genesis } from '#runtime/membership/genesis.ts';
import { messagesInPacket } from '#runtime/simulator/packets.ts';
import { drawnLieOf, withoutLiar } from '#ui/cluster/lies/told/drawn-lie.ts';
import {
  inFlightMessagesMax,
  areHeartbeatsShown,
  flightVisibleMsMin,
  type InFlightMessage,
} from '#ui/cluster/model/in-flight-messages.ts';
import { partitionSidesOf } from '#ui/cluster/model/partition.ts';
import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
import { type SeatView } from '#runtime/cluster/seat-view.ts';
import type { TimelineFrame, ReplicaFrame } from '../frames/timeline-frame.ts';
import type { SimulationTimeline } from '../frames/simulation-timeline.ts';
import { seatViewsOf, type Viewer } from '#runtime/cluster/seat-views.ts';
import { stagePictureOf } from '#ui/cluster/model/stage-picture.ts';

export interface SimulationViewContext extends Viewer {
  readonly genesis: Genesis;
}

/** All machines, also those that are not members of the cluster. */
export const machineViewsOf = (
  { cluster, at, replicas }: TimelineFrame,
  viewer: Viewer,
): readonly SeatView[] =>
  seatViewsOf(
    cluster,
    viewer,
    at,
    replicas.map(({ id }) => id),
  );

/**
 * Infers the partition at `frame`. A script records only link cuts, so a side with one replica looks like a replica
 * that is cut off. Returns the newest partition in `asked` that still holds, or else two sides of at least two replicas
 * each.
 */
export function simulatedPartition(
  frame: TimelineFrame,
  viewContext: SimulationViewContext,
  asked: readonly PartitionSides[],
): PartitionSides | null {
  const isCut = (a: ReplicaId, b: ReplicaId): boolean =>
    frame.replicas.some(
      ({ id, faults }) => id === a && faults.some(({ peer, cut }) => peer === b && cut === 'both'),
    );
  const held = asked.findLast(([first, second]) =>
    first.every((a) => second.every((b) => isCut(a, b))),
  );
  if (held) return held;
  const groups = partitionSidesOf(machineViewsOf(frame, viewContext));
  const [first = [], second = []] = groups.map((group) => group.map(({ id }) => id));
  return groups.length === 2 && first.length > 1 && second.length > 1 ? [first, second] : null;
}

/**
 * The stage's picture of `frame`, without messages in flight or the {@link simulatedPartition}. A lie is included only
 * once it is proven, because a lesson may keep its liar secret. The store is that of `viewContext.self`, or of the
 * first machine.
 */
export function simulatedPicture(
  frame: TimelineFrame,
  viewContext: SimulationViewContext,
  machines = machineViewsOf(frame, viewContext),
): StagePicture {
  const { cluster, reports, replicas, commands } = frame;
  const { members } = cluster.membership;
  const seats = machines.filter(({ id }) => members.includes(id));
  const picture = stagePictureOf(cluster, viewContext, seats, reports);
  const own = (replicas.find(({ id }) => id === viewContext.self) ?? replicas[0]) as ReplicaFrame;
  const lie = drawnLieOf(frame.lieSchedule, picture.convictions, frame.at);
  return {
    ...picture,
    header: { ...picture.header, epoch: viewContext.genesis.epoch },
    commands,
    store: { ...own.store, holder: viewContext.name(own.id) },
    lie: lie?.isProven ? lie : withoutLiar(lie),
  };
}

/**
 * The machines at frame `index`, as far as `viewContext.self` can know them (Lamport 1978). Each is shown as it was when it
 * sent the last message that has reached this replica, directly or through others.
 */
export function subjectiveMachineViews(
  frames: readonly TimelineFrame[],
  index: number,
  viewContext: SimulationViewContext,
): readonly SeatView[] {
  const present = frames[index] as TimelineFrame;
  const heardAt = present.replicas.map(({ id }) => (id === viewContext.self ? present.at : -1));
  const known: (TimelineFrame | undefined)[] = heardAt.map(() => undefined);
  for (let i = index; i >= 0 && known.includes(undefined); i--) {
    const frame = frames[i] as TimelineFrame;
    const since = frames[i - 1]?.at ?? -1;
    for (const { from, to, sentAt } of frame.arrived.toReversed()) {
      const isPassedOn = (heardAt[to] ?? -1) > Math.max(since, sentAt - 1);
      if (isPassedOn) heardAt[from] = Math.max(heardAt[from] ?? -1, sentAt);
    }
    for (const [machine, at] of heardAt.entries()) if (at > since) known[machine] ??= frame;
  }
  const { electionTicksMin } = epochTimingOf(viewContext.genesis);
  return machineViewsOf(present, viewContext).map((seat, machine): SeatView => {
    if (seat.mine) return { ...seat, faults: [], fork: null };
    const summary = known[machine]?.replicas[machine]?.summary ?? null;
    const heardAgoMs = summary && present.at - (heardAt[machine] ?? 0);
    const stale = (heardAgoMs ?? 0) > electionTicksMin;
    const condition = summary ? 'running' : 'unknown';
    // Hide who lies: no message reveals that, and the simulator pools the evidence of all replicas.
    return {
      ...seat,
      summary,
      condition,
      heardAgoMs,
      stale,
      ...noReplicaSettings,
      timer: null,
      liar: null,
      unstored: null,
      hasLostWrites: false,
      fork: null,
    };
  });
}

/** The animation of a waiting packet: so long that its dot appears to stand still near the receiver. */
const waits = { startedAt: -8e9, durationMs: 1e10 } as const;

/**
 * Returns the messages to draw at `position`: those in flight, and recent ones that were too fast to see at this
 * playback `rate`. At full speed, heartbeats are sampled, as in a room.
 */
export function inFlightMessagesAt(
  timeline: SimulationTimeline,
  position: Ticks,
  rate: number,
): readonly InFlightMessage[] {
  const ticksMin = flightVisibleMsMin * rate;
  const frames = timeline.frames.slice(
    timeline.indexAt(position - ticksMin),
    timeline.indexAt(position) + 1,
  );
  const { transit, replicas, isFrozen } = frames.at(-1) as TimelineFrame;
  const recent = isFrozen
    ? []
    : frames.flatMap((frame) => frame.transit.filter((one) => one.ticks < ticksMin));
  const packets = new Map([...recent, ...transit].map((one) => [one.id, one]));
  return [...packets.values()].slice(-inFlightMessagesMax).flatMap((one) => {
    const message = safeMessageSummary(timeline.harness.protocol, messagesInPacket(one)[0]);
    const isWaiting = isFrozen || one.isHeld;
    const isBlurred = !isWaiting && one.ticks < ticksMin && ticksMin >= flightVisibleMsMin;
    if (isBlurred && !message.heavy && !areHeartbeatsShown(one.sentAt)) return [];
    const [from, to] = [replicas[one.from], replicas[one.to]] as [ReplicaFrame, ReplicaFrame];
    const moves = { startedAt: one.dueAt - one.ticks, durationMs: Math.max(one.ticks, ticksMin) };
    return {
      id: one.id,
      from: from.id,
      to: to.id,
      ...(isWaiting ? waits : moves),
      message,
      lost: from.faults.some((fault) => fault.peer === to.id && isLinkCut(fault, 'out')),
    };
  });
}
