<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { letteredAnswersOf } from '#features/workshop/lessons/votes/answer-letters.ts';
  import LetteredAnswer from '#features/workshop/ui/lessons/slide/LetteredAnswer.svelte';
  import type { PublicLessonView } from '#features/workshop/lessons/public-view.ts';

  /** The votes on the open question, which the room does not see yet. */
  interface Props {
    readonly question: NonNullable<PublicLessonView['question']>;
    /** The vote counts, by round and answer. */
    readonly tally: readonly (readonly number[])[];
    readonly right: number | null;
  }
  const { question, tally, right }: Props = $props();
  const counts = $derived(tally.at(-1) ?? []);
  const sum = $derived(counts.reduce((all, count) => all + count, 0));
</script>

<ul class="stack tight" aria-label="Votes so far">
  {#each letteredAnswersOf(question) as { answer, letter, text } (answer)}
    {const count = $derived(counts[answer] ?? 0)}
    <li>
      <LetteredAnswer {letter} {text}>
        {#if answer === right}<strong class="tone-ok">✓ right</strong>{/if}
      </LetteredAnswer>
      <span class="number">
        {#if tally.length > 1}
          <span class="soft">
            <Text value="{tally[0]?.[answer] ?? 0} →" />
          </span>
        {/if}
        <strong><Text value={count} /></strong>
      </span>
      <i
        class={{ right: answer === right }}
        style:--share="{(100 * count) / Math.max(1, sum)}%"
      ></i>
    </li>
  {/each}
</ul>

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 2px var(--s2);
    overflow-wrap: anywhere;
  }

  i {
    --bar: var(--line-strong);
    grid-column: 1 / -1;
    height: 10px;
    background: linear-gradient(to right, var(--bar) var(--share), var(--sunken) var(--share));
    border-radius: 5px;
  }

  .right {
    --bar: var(--ok);
  }

  .tone-ok {
    white-space: nowrap;
  }
</style>
