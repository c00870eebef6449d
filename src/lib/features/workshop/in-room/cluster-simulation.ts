/**
 * Simulates the cluster of a room's lesson in the presenter's tab. It sends reports to the room's runner under the
 * players' ids, so questions, results and pictures reach the screens as in any other step.
 */
import { isStepRunning } from '#features/workshop/lessons/lesson-run.ts';
import type {
  LessonRunner,
  LessonRunnerInput,
} from '#features/workshop/lessons/runner/lesson-runner.ts';
import { simulatedEpoch } from '#features/workshop/lessons/runner/simulated-steps.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated-lesson.ts';

/** A fixed seed and tick length make the run independent of the room and of the tab's timers. */
const seed = 1;
const tickMs = 100;
/** The speed factor for the parts that nobody needs to watch: setup, replayed steps and skipped steps. */
const speedup = 10;
/** The most simulated time for one tick, in ms, so that the tab keeps serving the room. */
const dueMsMax = 2_000;

export class ClusterSimulation {
  readonly runner: LessonRunner;
  readonly #simulation: SimulatedLesson;
  #dueMs = 0;
  #skippedTurn: number | null = null;

  static async load(runner: LessonRunner): Promise<ClusterSimulation> {
    const people = runner.run.cast.filter(({ role }) => role !== 'Z').length;
    const simulation = await SimulatedLesson.open(runner.lesson, seed, 0, people);
    return new ClusterSimulation(runner, simulation);
  }

  private constructor(runner: LessonRunner, simulation: SimulatedLesson) {
    this.runner = runner;
    this.#simulation = simulation;
  }

  /** Starts the cluster that the runner waits for. */
  start(): void {
    this.#simulation.follow(this.runner.run, 0);
    this.runner.started(simulatedEpoch);
  }

  /** The simulated cluster's state that the lesson runner needs in addition to the players' reports. */
  get input(): Partial<LessonRunnerInput> {
    const { convicted, isForked, board, isScenarioPlaying = false } = this.#simulation.runnerInput;
    return this.#withPlayerIds({ convicted, isForked, board, isScenarioPlaying });
  }

  /** Plays the rest of the step fast. */
  skip(): void {
    this.#skippedTurn = this.runner.run.turn;
  }

  /** Advances the simulation and the lesson runner. The simulation pauses while a question or a result is shown. */
  tick(ms: number): void {
    const { runner } = this;
    if (!isStepRunning(runner.run)) {
      this.#report(0);
      return runner.tick(ms);
    }
    const { turn, phase, step, replayTo } = runner.run;
    const isFast = phase === 'setup' || step < replayTo || turn === this.#skippedTurn;
    this.#dueMs = Math.min(dueMsMax, this.#dueMs + (isFast ? speedup * ms : ms));
    while (this.#dueMs >= tickMs) {
      this.#report(tickMs);
      runner.tick(tickMs);
      const hasMovedOn = runner.run.turn !== turn || runner.run.phase !== phase;
      this.#dueMs = hasMovedOn ? 0 : this.#dueMs - tickMs;
    }
  }

  #report(ms: number): void {
    this.#simulation.follow(this.runner.run, ms);
    const reports = this.#simulation.participants.map(({ id, report }) => ({ id, report }));
    for (const { id, report } of this.#withPlayerIds(reports)) this.runner.onReport(id, report);
  }

  /** Copies JSON data, and replaces the id of each simulated machine with the id of the player of its role. */
  #withPlayerIds<T>(data: T): T {
    const { participants } = this.#simulation;
    const playerOf = (id: string): string =>
      this.runner.run.cast[participants.findIndex((one) => one.id === id)]?.id ?? id;
    return JSON.parse(JSON.stringify(data).replace(/[\da-f]{32}/g, playerOf)) as T;
  }
}
