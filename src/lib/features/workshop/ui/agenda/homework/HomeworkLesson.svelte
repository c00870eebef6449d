<script lang="ts">
  import { untrack } from 'svelte';
  import { changeCourseProgress, withLessonDone } from '#features/workshop/ui/learn/progress.ts';
  import { AloneLessonPlayer } from '#features/workshop/ui/lessons/alone/alone-lesson-player.svelte.ts';
  import AloneSlide from '#features/workshop/ui/lessons/alone/AloneSlide.svelte';
  import ShareLesson from '#features/workshop/ui/lessons/alone/ShareLesson.svelte';
  import type { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated-lesson.ts';
  import type { LessonActions } from '#features/workshop/ui/lessons/view.ts';
  import type { Homework } from './homework.svelte.ts';

  /** A lesson as homework: it saves the step and the answers. */
  interface Props {
    readonly homework: Homework;
    readonly simulation: SimulatedLesson;
    /** The step that was stored when the lesson opened. */
    readonly savedStep: number;
    readonly next: string;
    /** Called when another tab has moved to another step. */
    readonly onOvertaken: () => void;
  }
  const { homework, simulation, savedStep, next, onOvertaken }: Props = $props();
  const alone = new AloneLessonPlayer(untrack(() => simulation));

  const place = untrack(() => ({
    index: homework.progress.index,
    count: homework.agenda.items.length,
  }));
  const { step, phase, question } = $derived(alone.present);

  const actions: LessonActions = {
    press: () => alone.press(),
    undo: () => alone.undo(),
    answer(answer) {
      const chosen = question?.answers.find((one) => one.answer === answer)?.text ?? '';
      const asked = `${question?.given} ${question?.text}`;
      const given = { step, question: asked, answer, chosen, outcome: null };
      if (question?.isAccusation) homework.saveAccusation(given);
      else homework.saveAnswer(given);
      alone.answer(answer);
    },
  };

  /** Gives the answer from before a reload, or from another tab. Not one that names a suspect: each play has new roles. */
  function giveSavedAnswer(): void {
    const given = homework.answerAt(step);
    if (given && question && !question.isAccusation) alone.answer(given.answer);
  }
  const answerCount = $derived(homework.progress.answers.length);
  $effect(() => {
    void answerCount;
    untrack(giveSavedAnswer);
  });

  /** The step that this tab has last played, and the one that it has last seen stored. */
  const last = untrack(() => ({ played: step, stored: savedStep }));

  function saveProgress(): void {
    const { poll, own, record } = alone.present;
    homework.noteStepsSeen(Math.max(last.stored, phase === 'ask' ? step : step + 1));
    // Only a move is stored. Otherwise a tab that follows would pull the other one back to an open question.
    if (step !== last.played) {
      last.played = step;
      last.stored = step;
      homework.goToStep(step);
    }
    const given = poll && homework.answerAt(poll.step);
    if (poll && given && (!poll.isAccusation || own?.chosen === given.answer)) {
      const right = poll.answers[poll.right ?? -1]?.text ?? null;
      const isRight = given.answer === poll.right;
      homework.saveOutcome(poll.step, { right, isRight, why: poll.why });
    }
    if (!record) return;
    homework.finishLesson(simulation.lesson);
    changeCourseProgress((progress) => withLessonDone(progress, simulation.lesson.id));
  }
  $effect(() => {
    void [step, phase];
    untrack(saveProgress);
  });

  $effect(() => {
    if (homework.progress.step !== last.stored) untrack(onOvertaken);
  });
</script>

<AloneSlide
  {alone}
  {actions}
  {place}
  after={next}
  onAfter={() => homework.go(1)}
  onBefore={() => homework.go(-1)}
>
  {#snippet corner()}
    <button class="quiet" type="button" onclick={() => homework.change({ isOpen: false })}>
      Overview
    </button>
  {/snippet}
  {#snippet menu()}<ShareLesson lesson={simulation.lesson} step={alone.linkedStep} />{/snippet}
</AloneSlide>
