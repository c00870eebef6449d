/** Computes a room's measurements (message counts, linearizability) for a simulated cluster. */
import type { ServedReadMode } from '#protocols/shared/contract/service/client.ts';
import { sumMessageTotals } from '#runtime/host/message-tally.ts';
import type { LinearizabilityResult } from '#runtime/room/epoch/linearizability-check.ts';
import { checkHistoryInWorker } from '#runtime/tab/client/history-worker-client.ts';
import {
  RoomMeasurements,
  type LinearizabilityView,
} from '#ui/cluster/measure/room-measurements.ts';
import type { MessageCountsView } from '#ui/cluster/measure/message-meter.ts';
import type { TimelineFrame } from './timeline-frame.ts';
import { trustedClaimSource } from '#runtime/room/corroboration.ts';
import type { SimulationTimeline } from './simulation-timeline.ts';
import { startWorker } from '#runtime/tab/browser-workers.ts';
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

/** Checks whether the branch's history is linearizable. `local`: whether to include local reads. */
export function checkTimelineLinearizability(
  timeline: SimulationTimeline,
  local: boolean,
  onUpdate: (view: LinearizabilityView) => void,
): void {
  const ask = async (judged: ReadonlySet<ServedReadMode>): Promise<LinearizabilityResult> => {
    const operations = timeline.simulation.clients.history.filter(({ served }) =>
      judged.has(served),
    );
    const why = 'a recording does not have the earlier answers of the room';
    const found = timeline.script.world.past
      ? ({ verdict: { verdict: 'unknown', key: '', why }, keys: 0 } as const)
      : await checkHistoryInWorker(
          { startWorker },
          { operations, initial: new Map() },
          () => undefined,
        );
    const clients = new Set(operations.map(({ client }) => client)).size;
    const complete = { silent: [], uneven: [], lost: [], full: [], asked: [], errorMs: 0 };
    return { ...found, ...complete, clients, operations: operations.length };
  };
  const measured = new RoomMeasurements();
  const { name } = timeline.observer;
  const notify = (): void => onUpdate(measured.linearizability);
  // A simulated cluster has no guests, so no text needs to be tagged as untrusted.
  void measured.startLinearizabilityCheck(
    { ask },
    { local, name, onProgress: notify, tagged: (verdict) => verdict },
  );
}
