<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { answerFeedbackOf } from '#features/workshop/lessons/votes/answer-letters.ts';
  import type { LessonView } from '../view.ts';
  import LetteredAnswer from './LetteredAnswer.svelte';

  /** A lesson's title, subject and progress. On a wall, the subject and the step number are only in a tooltip. */
  const { view, isWall }: { view: LessonView; isWall: boolean } = $props();
  const { title, subject, steps, step, record, place, item } = $derived(view);
  const hasSteps = $derived(!item || steps.length > 1);
  /** Whether to show "done" instead of a step number. A scenario's last stop still shows its number. */
  const isDone = $derived(record !== null && !item);
  /** At a result, a wall shows the question as its heading, since there is no space beside the vote bars. */
  const heading = $derived(
    isWall && !item && view.phase === 'result' && view.poll ? view.poll.text : title,
  );
  /** On a person's own screen, this replaces the title as soon as a result has answered their vote. */
  const feedback = $derived(
    view.poll && view.own && !isWall ? answerFeedbackOf(view.poll, view.own.chosen) : null,
  );
  const details = $derived(
    [
      subject,
      place && `Item ${place.index + 1} of ${place.count}`,
      hasSteps && (isDone ? 'done' : `step ${step + 1} of ${steps.length}`),
    ]
      .filter(Boolean)
      .join(' · '),
  );

  // A small phone may still be scrolled down to the answers.
  const hasFeedback = $derived(feedback !== null);
  $effect(() => {
    if (hasFeedback) scrollTo(0, 0);
  });
</script>

<div>
  <h1
    dir="auto"
    class={{ 'tone-ok': feedback?.isRight }}
    title={isWall ? details : undefined}
    aria-live="polite"
  >
    <Text value={feedback?.text ?? heading} />
  </h1>
  {#if feedback}
    <p><LetteredAnswer letter={feedback.right.letter} text={feedback.right.text} /></p>
  {:else if !isWall}
    <p class="soft"><Text value={details} /></p>
  {/if}
</div>
{#if hasSteps}
  <ol class={{ line: isWall }} aria-label="Steps">
    {#each steps as name, i (i)}
      <li
        class={{ reached: i <= step }}
        aria-label={name}
        aria-current={i === step && !isDone ? 'step' : undefined}
      >
        {#if !isWall}<Text value={name} />{/if}
      </li>
    {/each}
  </ol>
{/if}

<style>
  p {
    font-size: max(var(--t-s), 0.65em);
  }

  ol {
    display: flex;
    flex: 1;
    gap: var(--s1);
    margin-inline: 2em;
    font-size: 0.8em;
  }

  li {
    flex: 1;
    max-width: 12em;
    color: var(--ink-soft);
    border-bottom: 0.3em solid var(--line);
  }

  .line {
    justify-content: end;
    min-width: 8em;
  }

  .line li {
    max-width: 3em;
  }

  .reached {
    border-color: var(--ink);
  }

  [aria-current] {
    color: var(--ink);
    font-weight: var(--bold);
  }

  @media (--narrow) {
    div {
      flex: 1;
    }

    ol {
      flex-basis: 100%;
      order: 1;
      margin: 0;
      font-size: 0;
    }

    li {
      max-width: none;
      border-width: 4px;
    }
  }
</style>
