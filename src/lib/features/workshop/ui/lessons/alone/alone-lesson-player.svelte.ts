/** A lesson for one person. The page runs it, and time stands still while the person reads a question or a result. */
import { ownAnswer } from '#features/workshop/lessons/public-view.ts';
import { isStepRunning, isUnexpectedResult } from '#features/workshop/lessons/lesson-run.ts';
import { scriptLinkOf } from '#runtime/simulator/scripts/script-link.ts';
import { readStageClock, type StageClock } from '#ui/cluster/time/stage-clock.ts';
import { inFlightMessagesAt, simulatedPicture } from '#ui/screens/alone/simulated-picture.ts';
import type { ClusterTraffic } from '../slide/cluster-traffic.ts';
import type { SimulatedLesson } from './simulated-lesson.ts';
import {
  publicLessonView,
  nextRolesToAct,
  aloneRoleView,
  personalViewOf,
  viewWithNames,
  withLiveScene,
  type LessonActions,
  type LessonView,
} from '../view.ts';

/** How often the page lets simulated time pass, in ms. */
const stepMs = 100;
/** It simulates at most this many ticks at once. On a slow device, time then runs slower. */
const ticksMax = 1_000;

export class AloneLessonPlayer implements LessonActions {
  view = $state.raw() as LessonView;
  readonly #simulation: SimulatedLesson;
  /** The simulated time that is due. */
  #clock!: StageClock;

  /**
   * Opens the run so far in *Try alone*, with its time bar and all details. `null` while that would tell a secret card,
   * and with an application: a script has no programs.
   */
  readonly link = $derived.by(() => {
    const { application, timeline } = this.#simulation;
    return this.view.isHidden || application ? null : scriptLinkOf(timeline.script);
  });

  readonly traffic: ClusterTraffic = $derived.by(() => {
    const { timeline } = this.#simulation;
    // Each publication replaces the view.
    const genesis = { ...timeline.genesis, epoch: this.view.epoch };
    const cast = { genesis, name: timeline.observer.name, self: null };
    const { header, seats } = simulatedPicture(timeline.last, cast);
    const flights = inFlightMessagesAt(timeline, timeline.now, this.#clock.rate);
    return { header, seats, flights, clock: this.#clock };
  });

  constructor(simulation: SimulatedLesson) {
    this.#simulation = simulation;
    this.#resume();
  }

  /** Lets time pass while a step runs and the page is in sight. Returns a function that stops this. */
  play(): () => void {
    const timer = setInterval(() => document.hidden || this.#catchUp(), stepMs);
    return () => clearInterval(timer);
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

  /** While a step waits, this simulates the rest of it at once. After an unexpected result, it tries again. */
  next(): void {
    const simulation = this.#simulation;
    const { turn, phase } = simulation.run;
    const isUnchanged = () => simulation.run.turn === turn && simulation.run.phase === phase;
    if (isUnexpectedResult(simulation.run)) simulation.retry();
    while (phase === 'watch' && isUnchanged() && !simulation.timeline.isFull) simulation.tick();
    if (isUnchanged()) simulation.next();
    this.#resume();
  }

  back(): void {
    this.#simulation.back();
    this.#resume();
  }

  #catchUp(): void {
    const simulation = this.#simulation;
    const { timeline } = simulation;
    const goesOn = (): boolean =>
      isStepRunning(simulation.run) && timeline === simulation.timeline && !timeline.isFull;
    if (!goesOn()) return;
    const due = Math.floor(readStageClock(this.#clock));
    const end = Math.min(due, timeline.now + ticksMax);
    while (timeline.now < end && goesOn()) simulation.tick(end - timeline.now);
    if (timeline.now < due || !goesOn()) this.#resume();
    else this.#publish();
  }

  /** Nobody needs to watch a cluster start, or bots repeat earlier steps. */
  #resume(): void {
    const simulation = this.#simulation;
    const isSkipped = ({ phase, step, replayTo } = simulation.run) =>
      phase === 'setup' || step < replayTo;
    simulation.tick(0);
    while (isSkipped() && !simulation.runner.progress.isSlow) simulation.tick();
    this.#clock = { at: simulation.timeline.now, since: performance.now(), rate: 1 };
    this.#publish();
  }

  #publish(): void {
    const { lesson, run, runner, participants, nameOf, vote } = this.#simulation;
    const progress = { ...runner.progress, waiting: [] };
    const unnamed = publicLessonView(lesson, run, progress, null);
    const view = viewWithNames(withLiveScene(unnamed, runner.liveScene), nameOf);
    const answer = ownAnswer(view, { vote, score: null }, null);
    this.view = {
      ...view,
      own: personalViewOf(aloneRoleView(lesson, run, participants), answer, nameOf),
    };
  }
}
