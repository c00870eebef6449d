<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { Poll } from '#features/workshop/lessons/messages.ts';
  import { letteredAnswersOf } from '#features/workshop/lessons/votes/answer-letters.ts';
  import LetteredAnswer from './LetteredAnswer.svelte';

  /** Shows the votes on a question as bars. Wrong answers get no warning colour, because wrong guesses are expected. */
  interface Props {
    readonly poll: Poll;
    readonly chosen: number | null;
    readonly isAlone: boolean;
    /** Whether to show the question's text. Pass `false` if it is already shown above. */
    readonly hasQuestion?: boolean;
  }
  const { poll, chosen, isAlone, hasQuestion = true }: Props = $props();

  /** With more answers than this, only the right one and those with votes are shown. */
  const answersMax = 6;
  const hasTwoRounds = $derived(poll.answers.some(({ before }) => before !== null));
  const most = $derived(
    Math.max(1, ...poll.answers.flatMap(({ count, before }) => [count, before ?? 0])),
  );
</script>

{#snippet bar(count: number, isFirst: boolean)}
  <span class={['bar number', { first: isFirst }]}>
    <i style:--share={count / most}></i><Text value={count} /><span class="unseen">
      <Text value={isFirst ? ' →' : ' ×'} />
    </span>
  </span>
{/snippet}

<div class={['poll', { two: hasTwoRounds, many: poll.answers.length > 3, alone: isAlone }]}>
  {#if hasQuestion}
    <p class="soft" dir="auto"><Text value={poll.text} /></p>
  {/if}
  {#if hasTwoRounds}
    <p class="heads soft"><span>Before</span> <span>After</span></p>
  {/if}
  <ul aria-label="Predictions">
    {#each letteredAnswersOf(poll) as { answer, letter, text, count, before } (answer)}
      {#if poll.answers.length <= answersMax || count > 0 || before || answer === poll.right}
        <li class={{ right: answer === poll.right }}>
          {#if !isAlone}
            {#if hasTwoRounds}{@render bar(before ?? 0, true)}{/if}
            {@render bar(count, false)}
          {/if}
          <span class="answer">
            <LetteredAnswer {letter} {text}>
              {#if answer === poll.right}<span class="tag tone-ok">✓ right</span>{/if}
              {#if answer === chosen}<span class="tag">your answer</span>{/if}
            </LetteredAnswer>
          </span>
        </li>
      {/if}
    {/each}
  </ul>
</div>

<style>
  .poll {
    display: grid;
    grid-template-columns: fit-content(70%) minmax(0, 1fr);
    column-gap: 0.8em;
    min-width: 0;
    font-size: max(var(--t-s), var(--poll-size, 0.88em));
    line-height: 1.2;
    text-align: left;
  }

  .two {
    grid-template-columns: fit-content(44%) repeat(2, minmax(0, 1fr));
  }

  .alone {
    grid-template-columns: minmax(0, 1fr);
  }

  p,
  ul,
  li {
    grid-column: 1 / -1;
  }

  ul,
  li,
  .heads {
    display: grid;
    grid-template-columns: subgrid;
    align-items: center;
    padding-block: 0.22em;
  }

  .many li {
    padding-block: 0.1em;
  }

  .heads :first-child {
    grid-column: 2;
  }

  .answer {
    order: -1;
  }

  .bar {
    position: relative;
    display: flex;
    gap: 0.3em;
    align-items: center;
    font-weight: var(--bold);
    white-space: nowrap;
  }

  /* Leave space for a four-digit count after the longest bar. */
  i {
    flex: none;
    width: max(2px, var(--share) * (100% - 3.2em));
    height: 1.1em;
    background: var(--ink-soft);
    border-radius: 0 0.2em 0.2em 0;
  }

  .right {
    font-weight: var(--bold);
  }

  .right i {
    background: var(--ok);
  }

  .first i {
    opacity: 0.55;
  }

  .tag {
    padding: 0 0.5em;
    font-size: max(var(--t-s), 0.85em);
    white-space: nowrap;
    border: 1px solid;
    border-radius: 1em;
  }

  @media (--not-phone) {
    .poll {
      flex: 0 0 auto;
      width: var(--poll-width, 44%);
    }

    .two {
      width: var(--poll-width, 52%);
    }

    .alone {
      width: 36%;
    }
  }
</style>
