/** The cluster of the running lesson, as the presenter's tab knows it: an epoch of the room, or a simulation. */
import type {
  LessonRunner,
  LessonRunnerInput,
} from '#features/workshop/lessons/runner/lesson-runner.ts';
import type { LessonRun } from '#features/workshop/lessons/messages.ts';
import {
  isSimulatedStep,
  simulatedEpoch,
} from '#features/workshop/lessons/runner/simulated-steps.ts';
import { startLessonCluster, type LessonClusterControls } from './cluster-setup.ts';
import type { ClusterSimulation } from './cluster-simulation.ts';
import type { WorkshopRoom } from './workshop-room.ts';

export class PresentedCluster {
  readonly #handle: WorkshopRoom;
  readonly #controls: LessonClusterControls;
  /** The epoch that this tab last started for a lesson, with the ids of its cluster and of those before it. */
  #started: { readonly epoch: number; readonly lineage: readonly string[] } | null = null;
  /** The simulated cluster, if any. It is only in memory, so a reload loses it. */
  #simulation: ClusterSimulation | null = null;

  constructor(handle: WorkshopRoom, controls: LessonClusterControls) {
    this.#handle = handle;
    this.#controls = controls;
  }

  /** Starts the cluster that `runner` waits for. */
  async start(runner: LessonRunner): Promise<void> {
    this.#simulation = null;
    if (isSimulatedStep(runner.lesson, runner.run)) return this.#simulate(runner);
    await startLessonCluster(this.#handle, this.#controls, runner);
    const { run, roomConfig } = this.#handle.room;
    const lineage = [...(roomConfig?.earlierClusters ?? []), run?.setting.cluster ?? ''];
    this.#started = { epoch: runner.run.epoch, lineage };
  }

  /** The simulation of the current cluster of `runner`; `null` unless this tab simulates that cluster. */
  simulationOf(runner: LessonRunner | null): ClusterSimulation | null {
    const isCurrent = runner?.run.epoch === simulatedEpoch && this.#simulation?.runner === runner;
    return isCurrent ? this.#simulation : null;
  }

  /** The input that overrides the room's own in a simulated step, so that no player can block it; otherwise empty. */
  simulatedInputOf(runner: LessonRunner | null): Partial<LessonRunnerInput> {
    if (!runner || !isSimulatedStep(runner.lesson, runner.run)) return {};
    const present = runner.run.cast.map(({ id }) => id);
    const input = this.simulationOf(runner)?.input;
    return { present, overdue: [], lacksLinks: false, wiped: [], board: undefined, ...input };
  }

  /** Whether a reload has lost this tab's part of the cluster: the simulation, or the application's state. */
  isLost(runner: LessonRunner): boolean {
    return runner.run.epoch === simulatedEpoch
      ? !this.simulationOf(runner)
      : this.#controls.applications.isLost(runner.run);
  }

  /**
   * Whether another epoch has replaced the lesson's. A facilitator who missed the lesson's epoch may start one with the
   * same or a lower number, so cluster ids are compared too.
   */
  isReplaced({ epoch }: LessonRun): boolean {
    const { run } = this.#handle.room;
    if (!run) return false;
    if (run.genesis.epoch > epoch) return true;
    return this.#started?.epoch === epoch && !this.#started.lineage.includes(run.setting.cluster);
  }

  async #simulate(runner: LessonRunner): Promise<void> {
    this.#simulation = await this.#handle.room.platform.load(async () => {
      const { ClusterSimulation } = await import('./cluster-simulation.ts');
      return ClusterSimulation.load(runner);
    });
    this.#simulation.start();
  }
}
