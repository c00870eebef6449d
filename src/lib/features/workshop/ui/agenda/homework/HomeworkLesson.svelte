<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { markLessonDone } from '#features/workshop/ui/learn/progress.ts';
  import { AloneLessonPlayer } from '#features/workshop/ui/lessons/alone/alone-lesson-player.svelte.ts';
  import AloneSlide from '#features/workshop/ui/lessons/alone/AloneSlide.svelte';
  import ShareLesson from '#features/workshop/ui/lessons/alone/ShareLesson.svelte';
  import type { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated-lesson.ts';
  import type { LessonActions } from '#features/workshop/ui/lessons/view.ts';
  import type { Homework } from './homework.svelte.ts';

  /** A lesson as homework: it saves the step and the answers. */
  const {
    homework,
    simulation,
    next,
  }: { homework: Homework; simulation: SimulatedLesson; next: string } = $props();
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
      homework.saveAnswer({ step, question: asked, answer, chosen, outcome: null });
      alone.answer(answer);
    },
  };

  // Restores the saved answer after a reload, unless it names a suspect: the secret roles are assigned again.
  onMount(() => {
    const given = homework.answerAt(step);
    if (given && question && !question.isAccusation) alone.answer(given.answer);
  });

  function saveProgress(): void {
    const { poll, own, record } = alone.present;
    homework.change({ step });
    const given = poll && homework.answerAt(poll.step);
    if (poll && given && own?.chosen === given.answer) {
      const right = poll.answers[poll.right ?? -1]?.text ?? null;
      homework.saveAnswer({
        ...given,
        outcome: { right, isRight: own.isRight ?? false, why: poll.why },
      });
    }
    if (!record) return;
    homework.finishLesson(simulation.lesson);
    markLessonDone(simulation.lesson.id);
  }
  $effect(() => {
    void [step, phase];
    untrack(saveProgress);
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
