/** Plays a simulated lesson for one person. Simulated time stops while they read, pause or view earlier slides. */
import type { LessonRun } from '#features/workshop/lessons/messages.ts';
import { ownAnswer, type PublicLessonView } from '#features/workshop/lessons/public-view.ts';
import { earlierPagesOfRun } from '#features/workshop/lessons/runner/page-history.ts';
import {
  hasSecretCards,
  isStepRunning,
  isUnexpectedResult,
  withMentionsResolved,
} from '#features/workshop/lessons/lesson-run.ts';
import { scriptLinkOf } from '#runtime/simulator/scripts/script-link.ts';
import { readStageClock, type StageClock } from '#ui/cluster/time/stage-clock.ts';
import { inFlightMessagesAt, simulatedPicture } from '#ui/screens/alone/views/simulated-picture.ts';
import type { ClusterTraffic } from '../slide/cluster-traffic.ts';
import type { SimulatedLesson } from './simulated-lesson.ts';
import {
  earlierPageView,
  publicLessonView,
  nextRolesToAct,
  aloneRoleView,
  personalViewOf,
  withLiveScene,
  type LessonActions,
  type LessonView,
} from '../view.ts';

/** How often the page lets simulated time pass, in ms. */
const stepMs = 100;
/** The most ticks that the player simulates at once. On a slow device, simulated time then runs slower. */
const ticksMax = 1_000;

export class AloneLessonPlayer implements LessonActions {
  /** The view of the lesson's current step, even while the person looks back. */
  present = $state.raw() as LessonView;
  /** What the screen shows: `present`, or an earlier slide. */
  view = $state.raw() as LessonView;
  isPaused = $state(false);
  hasSlideBefore = $state(false);
  /** How many slides `view` is before `present`. */
  #slidesBack = $state(0);
  readonly #simulation: SimulatedLesson;
  /** Maps real time to the simulated time that the cluster should have reached. */
  #clock!: StageClock;

  /**
   * A link that opens the run so far in *Try alone*, with its time bar and all details. It is `null` while the
   * simulation runs, or if it would reveal a secret card. It is also `null` if the cluster has an application, because
   * a script cannot describe the application's clients.
   */
  readonly link = $derived.by(() => {
    const { application, timeline } = this.#simulation;
    const { phase, isHidden } = this.present;
    const isStill =
      phase === 'result' || phase === 'verdict' || this.isPaused || this.isLookingBack;
    return !isStill || isHidden || application ? null : scriptLinkOf(timeline.storedScript);
  });

  readonly traffic: ClusterTraffic = $derived.by(() => {
    const { timeline } = this.#simulation;
    // Reading `this.view` makes this value update at every `#publish`.
    const genesis = { ...timeline.genesis, epoch: this.view.epoch };
    const cast = { genesis, name: timeline.observer.name, self: null };
    const { header, seats } = simulatedPicture(timeline.last, cast);
    // Always use rate 1, so that a pause keeps the messages that were visible at full speed.
    const flights = inFlightMessagesAt(timeline, timeline.now, 1);
    return { header, seats, flights, clock: this.#clock };
  });

  constructor(simulation: SimulatedLesson) {
    this.#simulation = simulation;
    this.#resume();
  }

  get isLookingBack(): boolean {
    return this.#slidesBack > 0;
  }

  /** Whether {@link playAgain} goes to the first step. */
  get restartsLesson(): boolean {
    return this.view.record !== null || hasSecretCards(this.#simulation.lesson);
  }

  /** The step that a link to this slide opens. At the verdict, a link is for the whole lesson. */
  get linkedStep(): number {
    return this.view.record ? 0 : this.view.step;
  }

  /** Starts advancing simulated time whenever a step runs and the tab is visible. Returns a function that stops it. */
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

  /** Handles *Next*. It fast-forwards a step that is waiting, and retries a step that had an unexpected result. */
  next(): void {
    if (this.isLookingBack) return this.#lookBack(this.#slidesBack - 1);
    const simulation = this.#simulation;
    const { turn, phase } = simulation.run;
    const isUnchanged = () => simulation.run.turn === turn && simulation.run.phase === phase;
    if (isUnexpectedResult(simulation.run)) simulation.retry();
    while (phase === 'watch' && isUnchanged() && !simulation.timeline.isFull) simulation.tick();
    if (isUnchanged()) simulation.next();
    this.#resume();
  }

  /** Shows the question or result before this slide. The lesson waits. */
  back(): void {
    if (this.hasSlideBefore) this.#lookBack(this.#slidesBack + 1);
  }

  togglePause(): void {
    this.isPaused = !this.isPaused;
    this.#restartClock();
  }

  /** Begins the step on the screen again. */
  playAgain(): void {
    const pages = earlierPagesOfRun(this.#simulation.run);
    this.#simulation.playAgain(pages[pages.length - this.#slidesBack]?.run);
    this.#slidesBack = 0;
    this.#resume();
  }

  #lookBack(slides: number): void {
    this.#slidesBack = slides;
    this.#restartClock();
  }

  #catchUp(): void {
    const simulation = this.#simulation;
    const { timeline } = simulation;
    const goesOn = (): boolean =>
      isStepRunning(simulation.run) && timeline === simulation.timeline && !timeline.isFull;
    if (this.#clock.rate === 0 || !goesOn()) return;
    const due = Math.floor(readStageClock(this.#clock));
    const end = Math.min(due, timeline.now + ticksMax);
    while (timeline.now < end && goesOn()) simulation.tick(end - timeline.now);
    if (timeline.now < due || !goesOn()) this.#resume();
    else this.#publish();
  }

  /** Resumes the lesson, and fast-forwards through a cluster's start and through replayed steps. */
  #resume(): void {
    const simulation = this.#simulation;
    const isSkipped = ({ phase, step, replayTo } = simulation.run) =>
      phase === 'setup' || step < replayTo;
    simulation.tick(0);
    while (isSkipped() && !simulation.runner.progress.isSlow) simulation.tick();
    this.isPaused = false;
    this.#restartClock();
  }

  #restartClock(): void {
    const rate = this.isPaused || this.isLookingBack ? 0 : 1;
    this.#clock = { at: this.#simulation.timeline.now, since: performance.now(), rate };
    this.#publish();
  }

  #publish(): void {
    const { lesson, run, runner } = this.#simulation;
    const progress = { ...runner.progress, waiting: [] };
    const unnamed = publicLessonView(lesson, run, progress, null);
    this.present = this.#personalized(withLiveScene(unnamed, runner.liveScene), run);
    const pages = earlierPagesOfRun(run);
    const page = pages[pages.length - this.#slidesBack];
    this.view = page
      ? this.#personalized(earlierPageView(lesson, page, null), page.run)
      : this.present;
    this.hasSlideBefore = this.#slidesBack < pages.length;
  }

  #personalized(unnamed: PublicLessonView, run: LessonRun): LessonView {
    const simulation = this.#simulation;
    const { lesson, participants, nameOf } = simulation;
    const view = withMentionsResolved(unnamed, nameOf);
    const answer = ownAnswer(view, { vote: simulation.voteUpTo(run.step), score: null }, null);
    const role = aloneRoleView(lesson, run, participants);
    const undo = run === simulation.run ? role.undo : null;
    return { ...view, own: personalViewOf({ ...role, undo }, answer, nameOf) };
  }
}
