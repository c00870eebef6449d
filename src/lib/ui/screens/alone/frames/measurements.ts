/** Counts the messages of a simulated cluster. */
import { sumMessageTotals } from '#runtime/host/trace/message-tally.ts';
import { RoomMeasurements } from '#ui/cluster/measure/room-measurements.ts';
import type { MessageCountsView } from '#ui/cluster/measure/message-meter.ts';
import type { TimelineFrame } from './timeline-frame.ts';
import { trustedClaimSource } from '#runtime/membership/corroboration.ts';
import type { SimulationTimeline } from './simulation-timeline.ts';
import { seatIn } from '#runtime/cluster/cluster-model.ts';

/** Messages per decision from the start to `frame`. */
export function messageCountsAt(
  timeline: SimulationTimeline,
  frame: TimelineFrame,
): MessageCountsView | null {
  const { genesis, simulation } = timeline;
  const measured = new RoomMeasurements();
  measured.begin({
    protocol: genesis.protocol,
    timing: simulation.timing,
    switches: genesis.switches,
  });
  const { members } = frame.cluster.membership;
  const sample = ({ cluster, replicas, at }: TimelineFrame) => {
    const seats = members.map((id) => {
      const leaderChanges = replicas.find((replica) => replica.id === id)?.leaderChanges ?? [];
      return { ...seatIn(cluster, id), ...trustedClaimSource, leaderChanges };
    });
    return measured.counts(seats, sumMessageTotals(replicas.map(({ sent }) => sent)), at);
  };
  sample(timeline.frameAt(0));
  return sample(frame);
}
