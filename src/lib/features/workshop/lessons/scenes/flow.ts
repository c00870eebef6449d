/** The diagram of messages in a walk-through: a lane for each replica, and a column for each phase. */
import {
  sceneLimits,
  type ClusterScene,
  type SceneCell,
  type SceneFlow,
  type SceneSilence,
} from '#runtime/hall/cluster-scene.ts';
import type { ReportedReplica } from '../lesson.ts';
import type { Transmission } from '../walk-throughs/transmissions.ts';
import type { SeatRow } from './step-picture.ts';

export interface MessagePhase {
  /** The name of the phase in the protocol's paper. */
  readonly name: string;
  readonly messages: readonly Transmission[];
  /** The phase's threshold, or else its purpose, in at most six words. The verdict shows it beside the arrows. */
  readonly rule?: string;
  /** Selects messages to draw in grey, because the result does not count them. The legend shows `label`. */
  readonly aside?: { readonly label: string; readonly has: (message: Transmission) => boolean };
  /** What happens in a phase without messages. */
  readonly silence?: {
    readonly crashed?: ReportedReplica;
    readonly timerOf: (one: ReportedReplica) => SceneSilence['timers'][number];
  };
}

export interface StepFlow {
  readonly type: 'flow';
  /** All phases; `null` if this run skipped one. Those after the last index in `adds` are drawn as empty columns. */
  readonly phases: readonly (MessagePhase | null)[];
  readonly adds: readonly number[];
  /** The index of the phase whose message fields are listed in `carries`. */
  readonly carrier: number;
  readonly carries: readonly SceneCell[];
  readonly roleOf: (one: ReportedReplica) => string;
  readonly rows: readonly SeatRow[];
}

type Arrow = SceneFlow['phases'][number]['arrows'][number];

/** One arrow for each sender and receiver, however many messages a report names. */
function arrowsOf({ messages, aside }: MessagePhase, seats: readonly ReportedReplica[]): Arrow[] {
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
      ...(aside?.has(message) && { isFaint: true }),
    });
  }
  return [...arrows.values()];
}

/**
 * Converts a step's message diagram into a scene panel.
 * @param seats the replicas, in the order in which the scene draws them
 */
export function sceneFlowOf(flow: StepFlow, seats: readonly ReportedReplica[]): SceneFlow {
  const { adds, carrier, carries, roleOf, rows } = flow;
  const phases = flow.phases.flatMap((phase, index) => (phase ? { ...phase, index } : []));
  const begun = phases.filter(({ index }) => index <= Math.max(...adds));
  const faintLabels = begun.flatMap(({ aside, messages }) =>
    aside && messages.some(aside.has) ? aside.label : [],
  );
  return {
    type: 'flow',
    hasClient: phases.some(({ messages }) => messages.some(({ from, to }) => !from || !to)),
    roles: seats.map(roleOf),
    columns: phases.map(({ silence }) => (silence ? 2 : 1)),
    phases: begun.map(({ silence, ...phase }) => ({
      name: phase.name,
      isNew: adds.includes(phase.index),
      rule: phase.rule ?? '',
      arrows: arrowsOf(phase, seats),
      ...(silence && {
        silence: {
          crashed: silence.crashed ? seats.indexOf(silence.crashed) : null,
          timers: seats.map(silence.timerOf),
        },
      }),
    })),
    faintLabel: [...new Set(faintLabels)].join(', or '),
    carrier: flow.phases[carrier]?.name ?? '',
    carries: carries.slice(0, sceneLimits.carriedMax),
    rows: rows
      .slice(0, sceneLimits.rowsMax)
      .map(({ label, cellOf }) => ({ label, cells: seats.map(cellOf) })),
  };
}

/**
 * The scene for a verdict. A diagram becomes a summary: it stresses no phase and no name, and shows each phase's rule.
 * A panel below the diagram is its summary already, and replaces it.
 */
export function withFlowSummary(scene: ClusterScene): ClusterScene {
  const [flow, ...below] = scene.panels;
  if (flow?.type !== 'flow') return scene;
  const phases = flow.phases.map((phase) => ({ ...phase, isNew: false }));
  return {
    ...scene,
    seats: scene.seats.map((seat) => ({ ...seat, isMarked: false })),
    panels: below.length > 0 ? below : [{ ...flow, phases, carries: [], rows: [] }],
  };
}
