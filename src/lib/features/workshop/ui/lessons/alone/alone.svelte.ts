/** A lesson for one person. The page runs it, and time stands still while the person reads a question or a result. */
import { ownAnswer } from '#features/workshop/lessons/public-view.ts';
import { isRunning } from '#features/workshop/lessons/run.ts';
import { scriptLink } from '#runtime/simulator/scripts/script-link.ts';
import { LookBack } from '#ui/cluster/time/look-back.svelte.ts';
import type { StagePicture } from '#ui/cluster/time/run.ts';
import { flightsAt, simulatedPicture } from '#ui/screens/alone/picture.ts';
import type { SimulatedLesson } from './simulated.ts';
import {
  lessonView,
  nextToAct,
  partAlone,
  partWithNames,
  viewWithNames,
  type LessonActions,
  type LessonView,
} from '../view.ts';

/** The page simulates at most this many ticks at once. On a slow device, time then runs slower. */
const ticksMax = 1_000;

export class LessonAlone implements LessonActions {
  view = $state.raw() as LessonView;
  readonly lookBack: LookBack;
  readonly #played: SimulatedLesson;

  readonly picture: StagePicture = $derived.by(() => {
    const { position, clock } = this.lookBack;
    const { timeline } = this.#played;
    const genesis = { ...timeline.genesis, epoch: this.view.epoch };
    const cast = { genesis, name: timeline.story.name, self: null };
    return {
      ...simulatedPicture(timeline.frameAt(position), cast),
      flights: flightsAt(timeline, position, clock.rate),
    };
  });

  /** `null` in a cluster without a printer. */
  readonly printer = $derived.by(() => {
    const { printing, run, nameOf } = this.#played;
    // Each publication replaces the view.
    if (!this.view || !printing) return null;
    const seats = run.cast.map(({ id }) => id);
    return { board: printing.office.board, people: { seats, all: seats, nameOf } };
  });

  constructor(played: SimulatedLesson) {
    this.#played = played;
    const after = (ticks: number): number => {
      this.#goOn(played.timeline.now + ticks);
      return played.timeline.now;
    };
    this.lookBack = new LookBack({
      run: () => played.timeline.run,
      tell: null,
      simulated: {
        stops: () => [],
        resume: () => undefined,
        goOn: (to) => document.hidden || this.#goOn(Math.floor(to)),
        eventFrom: (at, by) =>
          played.timeline.frames[Math.max(0, played.timeline.indexAt(at) + by)]?.at ?? after(100),
        nextMilestone: () => after(ticksMax),
      },
    });
    this.#resume();
  }

  /** Opens the run so far with all controls. A script has no programs, so a run with a printer has no link. */
  get link(): string | null {
    return this.#played.printing ? null : scriptLink(this.#played.timeline.script);
  }

  answer(answer: number): void {
    this.#played.answer(answer);
    this.next();
  }

  press(): void {
    const { lesson, run, participants } = this.#played;
    for (const one of nextToAct(lesson, run, participants)) one.press('person');
    this.#resume();
  }

  undo(): void {
    for (const one of this.#played.participants) if (one.mayUndo) one.undo();
    this.#resume();
  }

  next(): void {
    this.#played.next();
    this.#resume();
  }

  back(): void {
    this.#played.back();
    this.#resume();
  }

  /** Returns `false` if there is something new to read. */
  #goOn(to: number): boolean {
    const played = this.#played;
    const { timeline } = played;
    const wasRunning = isRunning(played.run);
    const end = Math.min(to, timeline.now + ticksMax);
    const goesOn = (): boolean =>
      isRunning(played.run) === wasRunning && timeline === played.timeline && !timeline.isFull;
    while (timeline.now < end && goesOn()) played.tick(end - timeline.now);
    this.#publish();
    return goesOn();
  }

  /** Nobody needs to watch a cluster start, or bots repeat earlier steps. */
  #resume(): void {
    const played = this.#played;
    const isSkipped = ({ phase, step, replayTo } = played.run) =>
      phase === 'setup' || step < replayTo;
    played.tick(0);
    while (isSkipped() && !played.conductor.progress.isSlow) played.tick();
    this.#publish();
    this.lookBack.show(Infinity);
    if (isRunning(played.run)) this.lookBack.toggle();
  }

  #publish(): void {
    const { lesson, run, conductor, participants, nameOf, vote } = this.#played;
    const progress = { ...conductor.progress, waiting: [] };
    const view = viewWithNames(lessonView(lesson, run, progress, null), nameOf);
    const answer = ownAnswer(view, { vote, score: null }, null);
    this.view = {
      ...view,
      own: partWithNames(partAlone(lesson, run, participants), answer, nameOf),
    };
  }
}
