/** What the message desk of one machine shows at one moment of a simulated cluster. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { envelopePart } from '#runtime/host/wire/envelope-part.ts';
import { describeDesk, type DeskScene, type WaitingInput } from '#runtime/tab/describe-desk.ts';
import type { DeskState } from '#runtime/desk/desk.ts';
import type { DeskPanelView } from '#ui/panels/desk/desk-panel-view.ts';
import type { SimulationTimeline } from '../frames/simulation-timeline.ts';
import type { ReplicaFrame, TimelineFrame } from '../frames/timeline-frame.ts';
import { waitingRowId, waitingRowsAt } from './desk-steps.ts';

/** The maximum number of waiting messages shown, because a script can put thousands in flight. */
const waitingShownMax = 60;

/** A machine that is down has no desk, but a person can still drop or hold what is on its way there. */
const emptyDesk: DeskState = {
  held: [],
  recent: [],
  routine: [],
  stopAt: [],
  preparedFor: null,
  deliveries: [],
  lost: 0,
  lastAct: null,
  problem: '',
};

export interface DeskMoment {
  readonly machine: number;
  readonly position: Ticks;
  /** The id of the open row. */
  readonly opened: string | null;
  /** Whether the cluster is frozen, or the next act freezes it. */
  readonly isStepping: boolean;
  readonly seats: readonly SeatView[];
}

export function simulatedDeskView(
  timeline: SimulationTimeline,
  { machine, position, opened, isStepping, seats }: DeskMoment,
): DeskPanelView {
  const frame = timeline.frameAt(position);
  const { protocol } = timeline.harness;
  const { id: self, at, timers, condition } = frame.replicas[machine] as ReplicaFrame;
  const voters = timeline.genesis.roster.map(({ id }) => id);
  const isStopped = frame.holders.length > 0;
  const mayStep = isStepping || isStopped;
  const passed = frame.isFrozen || isStopped ? 0 : position - at;
  const order = Object.keys(protocol.terms.timers);
  const scene: DeskScene = {
    ...waitingAt(frame, machine, isStepping),
    // The protocol's order keeps each button in its place while a person steps.
    timers: (mayStep && condition === 'running' ? timers : [])
      .toSorted((a, b) => order.indexOf(a.name) - order.indexOf(b.name))
      .map(({ name, leftTicks }) => ({ name, leftTicks: Math.max(0, leftTicks - passed) })),
    opened,
    mayEdit: true,
  };
  const state = frame.desks[machine] ?? (scene.waiting.length > 0 ? emptyDesk : null);
  return {
    self,
    seats,
    voters,
    peers: frame.replicas.flatMap(({ id }) => (id === self ? [] : id)),
    desk: state && describeDesk(state, scene, { protocol, self, voters }),
    editBlocker: null,
    mayStopClocks: true,
    time: isStepping ? 'frozen' : isStopped ? 'stopped' : 'running',
    mayStep,
    isUnanswered: frame.waiting.includes(machine),
  };
}

function waitingAt(
  frame: TimelineFrame,
  machine: number,
  isStepping: boolean,
): Pick<DeskScene, 'waiting' | 'waitingOmitted'> {
  const { replicas } = frame;
  const isRunning = replicas[machine]?.condition === 'running';
  const all = waitingRowsAt(frame, machine, isStepping);
  const waiting = all.slice(0, waitingShownMax).flatMap(({ one, place }): WaitingInput | [] => {
    const { packet, isHeld } = one;
    if (packet.type !== 'envelope') return [];
    const from = replicas[one.from]?.id as ReplicaId;
    const faults = ['drop', 'repeat', isHeld ? 'release' : 'hold'] as const;
    return {
      id: waitingRowId(one, place),
      state: isHeld ? 'held' : 'waiting',
      acts: isRunning ? ['deliver', ...faults] : faults,
      from,
      arrival: { type: 'envelope', from, envelope: envelopePart(packet.envelope, [place]) },
    };
  });
  return { waiting, waitingOmitted: all.length - waiting.length };
}
