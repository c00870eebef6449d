/** The diagram of messages in a walk-through: a lane for each replica, and a column for each phase. */
import { sceneLimits, type SceneCell, type SceneFlow } from '#runtime/hall/cluster-scene.ts';
import type { ReportedReplica } from '../lesson.ts';
import type { Transmission } from '../walk-throughs/transmissions.ts';
import type { SeatRow } from './step-picture.ts';

export interface MessagePhase {
  /** The name of the phase in the protocol's paper. */
  readonly name: string;
  readonly messages: readonly Transmission[];
  /** Selects messages to draw faintly, because the result does not mention them: a rival candidate's, for example. */
  readonly isAside?: (message: Transmission) => boolean;
}

export interface StepFlow {
  readonly type: 'flow';
  /** All phases of the run. Those after the last index in `adds` are drawn as empty columns. */
  readonly phases: readonly MessagePhase[];
  readonly adds: readonly number[];
  /** The index of the phase whose message fields are listed in `carries`. */
  readonly carrier: number;
  readonly carries: readonly SceneCell[];
  readonly roleOf: (one: ReportedReplica) => string;
  readonly rows: readonly SeatRow[];
}

type Arrow = SceneFlow['phases'][number]['arrows'][number];

/** One arrow for each sender and receiver, however many messages a report names. */
function arrowsOf({ messages, isAside }: MessagePhase, seats: readonly ReportedReplica[]): Arrow[] {
  const arrows = new Map<string, Arrow>();
  for (const message of messages) {
    const from = message.from && seats.indexOf(message.from);
    const to = message.to && seats.indexOf(message.to);
    const ends = `${from} ${to}`;
    if (from === to || (arrows.has(ends) && !arrows.get(ends)?.isLost)) continue;
    arrows.set(ends, {
      from,
      to,
      ...(!message.hasArrived && { isLost: true }),
      ...(message.isRefusal && { isRefusal: true }),
      ...(isAside?.(message) && { isFaint: true }),
    });
  }
  return [...arrows.values()];
}

/**
 * Converts a step's message diagram into a scene panel.
 * @param seats the replicas, in the order in which the scene draws them
 */
export function sceneFlowOf(flow: StepFlow, seats: readonly ReportedReplica[]): SceneFlow {
  const { phases, adds, carrier, carries, roleOf, rows } = flow;
  return {
    type: 'flow',
    hasClient: phases.some(({ messages }) => messages.some(({ from, to }) => !from || !to)),
    roles: seats.map(roleOf),
    columns: phases.length,
    phases: phases.slice(0, Math.max(...adds) + 1).map((phase, i) => ({
      name: phase.name,
      isNew: adds.includes(i),
      arrows: arrowsOf(phase, seats),
    })),
    carrier: phases[carrier]?.name ?? '',
    carries: carries.slice(0, sceneLimits.carriedMax),
    rows: rows
      .slice(0, sceneLimits.rowsMax)
      .map(({ label, cellOf }) => ({ label, cells: seats.map(cellOf) })),
  };
}
