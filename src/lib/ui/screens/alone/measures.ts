/** What a room measures about itself, for one moment of a simulated cluster. */
import type { Served } from '#protocols/shared/contract/client.ts';
import { sumOf } from '#runtime/host/tally.ts';
import type { LinearizabilityResult } from '#runtime/room/epoch/linearizability-check.ts';
import { judge } from '#runtime/tab/client/judge.ts';
import { Measured, type LinearizabilityView } from '#ui/cluster/measure/measured.ts';
import type { CountsView } from '#ui/cluster/measure/meter.ts';
import type { Frame } from './frame.ts';
import { membershipOf } from './picture.ts';
import { ownReplica } from '#runtime/room/witnesses.ts';
import type { Timeline } from './timeline.ts';
import { startWorker } from '#runtime/platform/browser-workers.ts';

/** Messages per decision from the start to `frame`. */
export function countsAt(timeline: Timeline, frame: Frame): CountsView | null {
  const { genesis, simulation } = timeline;
  const measured = new Measured();
  measured.begin({ protocol: genesis.protocol, timing: simulation.timing });
  const { length: n } = membershipOf(frame, genesis).members;
  const sample = ({ replicas, at }: Frame) => {
    const witnesses = replicas.map(({ summary }) => ({ summary, ...ownReplica }));
    return measured.counts({ witnesses, sent: sumOf(replicas.map(({ sent }) => sent)) }, n, at);
  };
  sample(timeline.frameAt(0));
  return sample(frame);
}

/** Checks whether one order explains all answers of the branch. `local`: includes reads by `local`. */
export function startLinearizabilityCheck(
  timeline: Timeline,
  local: boolean,
  told: (view: LinearizabilityView) => void,
): void {
  const ask = async (judged: ReadonlySet<Served>): Promise<LinearizabilityResult> => {
    const operations = timeline.simulation.clients.history.filter(({ served }) =>
      judged.has(served),
    );
    const why = 'a recording does not have the earlier answers of the room';
    const found = timeline.script.world.past
      ? ({ verdict: { verdict: 'unknown', key: '', why }, keys: 0 } as const)
      : await judge({ startWorker }, { operations, initial: new Map() }, () => undefined);
    const clients = new Set(operations.map(({ client }) => client)).size;
    const complete = { silent: [], uneven: [], lost: [], full: [], asked: [], errorMs: 0 };
    return { ...found, ...complete, clients, operations: operations.length };
  };
  const measured = new Measured();
  const { name } = timeline.story;
  const tell = (): void => told(measured.linearizability);
  // A simulated cluster has no guests, so its text needs no tags.
  void measured.startLinearizabilityCheck(
    { ask },
    { local, name, told: tell, tagged: (verdict) => verdict },
  );
}
