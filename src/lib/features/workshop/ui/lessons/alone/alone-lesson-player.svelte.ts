/** A lesson for one person. The page runs it, and time stands still while the person reads a question or a result. */
import { ownAnswer } from '#features/workshop/lessons/public-view.ts';
import { isStepRunning } from '#features/workshop/lessons/lesson-run.ts';
import { scriptLinkOf } from '#runtime/simulator/scripts/script-link.ts';
import { TimeTravel } from '#ui/cluster/time/time-travel.svelte.ts';
import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
import { inFlightMessagesAt, simulatedPicture } from '#ui/screens/alone/simulated-picture.ts';
import type { SimulatedLesson } from './simulated-lesson.ts';
import {
  publicLessonView,
  nextRolesToAct,
  aloneRoleView,
  personalViewOf,
  viewWithNames,
  type LessonActions,
  type LessonView,
} from '../view.ts';

/** The page simulates at most this many ticks at once. On a slow device, time then runs slower. */
const ticksMax = 1_000;

export class AloneLessonPlayer implements LessonActions {
  view = $state.raw() as LessonView;
  readonly timeTravel: TimeTravel;
  readonly #simulation: SimulatedLesson;

  readonly picture: StagePicture = $derived.by(() => {
    const { position, clock } = this.timeTravel;
    const { timeline } = this.#simulation;
    const genesis = { ...timeline.genesis, epoch: this.view.epoch };
    const cast = { genesis, name: timeline.observer.name, self: null };
    return {
      ...simulatedPicture(timeline.frameAt(position), cast),
      flights: inFlightMessagesAt(timeline, position, clock.rate),
    };
  });

  /** `null` in a cluster without a printer. */
  readonly printer = $derived.by(() => {
    const { printing, run, nameOf } = this.#simulation;
    // Each publication replaces the view.
    if (!this.view || !printing) return null;
    const seats = run.cast.map(({ id }) => id);
    return { board: printing.printServer.board, people: { seats, all: seats, nameOf } };
  });

  constructor(simulation: SimulatedLesson) {
    this.#simulation = simulation;
    const after = (ticks: number): number => {
      this.#advance(simulation.timeline.now + ticks);
      return simulation.timeline.now;
    };
    this.timeTravel = new TimeTravel({
      run: () => simulation.timeline.run,
      broadcast: null,
      simulated: {
        stops: () => [],
        resume: () => undefined,
        goOn: (to) => document.hidden || this.#advance(Math.floor(to)),
        eventFrom: (at, by) =>
          simulation.timeline.frames[Math.max(0, simulation.timeline.indexAt(at) + by)]?.at ??
          after(100),
        nextMilestone: () => after(ticksMax),
      },
    });
    this.#resume();
  }

  /** Opens the run so far with all controls. A script has no programs, so a run with a printer has no link. */
  get link(): string | null {
    return this.#simulation.printing ? null : scriptLinkOf(this.#simulation.timeline.script);
  }

  answer(answer: number): void {
    this.#simulation.answer(answer);
    this.next();
  }

  press(): void {
    const { lesson, run, participants } = this.#simulation;
    for (const one of nextRolesToAct(lesson, run, participants)) one.press('person');
    this.#resume();
  }

  undo(): void {
    for (const one of this.#simulation.participants) if (one.mayUndo) one.undo();
    this.#resume();
  }

  next(): void {
    this.#simulation.next();
    this.#resume();
  }

  back(): void {
    this.#simulation.back();
    this.#resume();
  }

  /** Returns `false` if there is something new to read. */
  #advance(to: number): boolean {
    const simulation = this.#simulation;
    const { timeline } = simulation;
    const wasRunning = isStepRunning(simulation.run);
    const end = Math.min(to, timeline.now + ticksMax);
    const goesOn = (): boolean =>
      isStepRunning(simulation.run) === wasRunning &&
      timeline === simulation.timeline &&
      !timeline.isFull;
    while (timeline.now < end && goesOn()) simulation.tick(end - timeline.now);
    this.#publish();
    return goesOn();
  }

  /** Nobody needs to watch a cluster start, or bots repeat earlier steps. */
  #resume(): void {
    const simulation = this.#simulation;
    const isSkipped = ({ phase, step, replayTo } = simulation.run) =>
      phase === 'setup' || step < replayTo;
    simulation.tick(0);
    while (isSkipped() && !simulation.runner.progress.isSlow) simulation.tick();
    this.#publish();
    this.timeTravel.show(Infinity);
    if (isStepRunning(simulation.run)) this.timeTravel.toggle();
  }

  #publish(): void {
    const { lesson, run, runner, participants, nameOf, vote } = this.#simulation;
    const progress = { ...runner.progress, waiting: [] };
    const view = viewWithNames(publicLessonView(lesson, run, progress, null), nameOf);
    const answer = ownAnswer(view, { vote, score: null }, null);
    this.view = {
      ...view,
      own: personalViewOf(aloneRoleView(lesson, run, participants), answer, nameOf),
    };
  }
}
