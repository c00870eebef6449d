/** Measures how long the steps of a lesson wait for their cluster. So screens can say how long a replay takes. */
import type { Lesson } from '../lesson.ts';
import type { LessonRun } from '../messages.ts';
import { clusterStartStep, hasSecretCards, lessonHasCluster } from '../lesson-run.ts';

/** The assumed duration of a phase that was never measured, and the time for bots to act and report, in ms. */
const unmeasuredMs = 4_000;
const actMs = 1_000;

export class StepDurations {
  /** The last measured duration in ms, by lesson, step and phase. */
  readonly #took = new Map<string, number>();
  #measured = '';

  /** Adds `ms` to the duration of the run's current phase, if that is `setup` or `watch`. */
  tick({ lesson, step, phase, turn }: LessonRun, ms: number): void {
    if (phase !== 'setup' && phase !== 'watch') return;
    const key = `${lesson} ${step} ${phase}`;
    const before = this.#measured === `${turn} ${phase}` ? (this.#took.get(key) ?? 0) : 0;
    this.#measured = `${turn} ${phase}`;
    this.#took.set(key, before + ms);
  }

  /** Estimates the whole seconds needed to return to `step`: to start a new cluster and replay the earlier steps. */
  secondsTo(lesson: Lesson, step: number): number {
    if (!lessonHasCluster(lesson)) return 0;
    const target = hasSecretCards(lesson) ? 0 : step;
    const first = clusterStartStep(lesson, target);
    const took = (at: number, phase: string): number =>
      this.#took.get(`${lesson.id} ${at} ${phase}`) ?? unmeasuredMs;
    // A cluster starts while people vote, so the wait that was measured may be too short.
    let ms = Math.max(unmeasuredMs, took(first, 'setup'));
    for (let at = first; at < target; at++) ms += actMs + took(at, 'watch');
    return Math.ceil(ms / 1_000);
  }
}
