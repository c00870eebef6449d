<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import {
    answerFeedbackOf,
    answerLetterAt,
  } from '#features/workshop/lessons/votes/answer-letters.ts';
  import LetteredAnswer from '#features/workshop/ui/lessons/slide/LetteredAnswer.svelte';
  import type { AgendaItem, CustomQuestion } from '#features/workshop/lessons/agenda/agenda.ts';
  import { agendaTitle } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
  import { splitSentence } from '#features/workshop/ui/lessons/slide/item-text.ts';
  import type { Homework } from './homework.svelte.ts';
  import HomeworkSlide from './HomeworkSlide.svelte';

  /** A custom question or sentence as homework. */
  interface Props {
    readonly homework: Homework;
    readonly item: Extract<AgendaItem, { text: string }>;
    readonly next: string;
  }
  const { homework, item, next }: Props = $props();
  const given = $derived(homework.answerAt(0));
  const isOpen = $derived(item.type === 'question' && !given);
  const feedback = $derived.by(() => {
    if (item.type !== 'question' || !given) return null;
    const answers = item.answers.map((text) => ({ text }));
    return answerFeedbackOf({ answers, right: item.right }, given.answer);
  });

  function answer({ text, answers, right, why }: CustomQuestion, chosen: number) {
    const outcome = { right: answers[right ?? -1] ?? null, isRight: chosen === right, why };
    homework.saveAnswer({
      step: 0,
      question: text,
      answer: chosen,
      chosen: answers[chosen] ?? '',
      outcome,
    });
    homework.finishItem();
  }

  function onNext() {
    if (!isOpen) homework.finishItem();
    homework.go(1);
  }
</script>

<HomeworkSlide
  {homework}
  title={feedback?.text ?? agendaTitle(homework.agenda)}
  remark="written by the author of this link"
  next={isOpen ? 'Skip' : next}
  onBack={() => homework.go(-1)}
  {onNext}
>
  <div class="text stack">
    {#if item.type === 'sentence'}
      {const { heading, lines } = $derived(splitSentence(item.text))}
      <h2 dir="auto"><Text value={heading} /></h2>
      {#each lines as line, i (i)}
        <p dir="auto"><Text value={line} /></p>
      {/each}
    {:else}
      <h2 dir="auto"><Text value={item.text} /></h2>
    {/if}
  </div>
  {#snippet caption()}
    {#if item.type === 'question'}
      <div class="stack">
        <div class="stack" role="group" aria-label="Answers">
          {#each item.answers as text, i (i)}
            <button
              type="button"
              class={{ chosen: given?.answer === i }}
              aria-disabled={!isOpen}
              onclick={() => answer(item, i)}
            >
              <LetteredAnswer letter={answerLetterAt(i)} {text} />
              {#if given && i === item.right}<small class="tone-ok">✓ right</small>{/if}
              {#if given?.answer === i}<small>your answer</small>{/if}
            </button>
          {/each}
        </div>
        <div role="status">
          {#if !given}
            <p class="small soft">Your first answer counts.</p>
          {:else}
            <strong>
              <Text value={feedback?.text ?? 'This question has no right answer.'} />
            </strong>
            <p dir="auto"><Text value={item.why} /></p>
          {/if}
        </div>
      </div>
    {/if}
  {/snippet}
</HomeworkSlide>

<style>
  .stack {
    width: min(100%, 46rem);
    margin: auto;
    overflow-wrap: anywhere;
  }

  .text {
    padding: var(--s4);
  }

  h2 {
    font-size: 1.4em;
    white-space: pre-line;
  }

  button,
  button[aria-disabled='true'] {
    color: var(--ink);
    text-align: start;
  }

  .chosen[aria-disabled='true'] {
    border: 2px solid var(--ink);
  }

  small {
    flex: none;
  }
</style>
