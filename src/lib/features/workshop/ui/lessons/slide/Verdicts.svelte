<script lang="ts">
  import type { TopScores } from '#features/workshop/lessons/messages.ts';
  import type { HallView } from '#features/workshop/lessons/public-view.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import { fitToHeight } from '#ui/base/kit/layout/fit-to-height.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import Scores from './Scores.svelte';

  /** The verdicts of a workshop, and its scores. A wall has only the titles. */
  interface Props {
    readonly past: NonNullable<HallView['summary']>['verdicts'];
    /** The highest scores; `null` unless the room keeps a score. */
    readonly topScores: TopScores | null;
    /** This person's score. */
    readonly own?: number | null;
    readonly isWall: boolean;
  }
  const { past, topScores, own = null, isWall }: Props = $props();

  /** The most words that all titles together may have on a wall. */
  const wordsMax = 28;
  const wordsUpTo = (count: number): number =>
    past.slice(0, count).flatMap(({ title }) => title.split(/\s+/)).length;
  const shown = $derived(isWall ? past.filter((_, i) => wordsUpTo(i + 1) <= wordsMax) : past);
</script>

<div class="verdicts" class:large={isWall} {@attach isWall && fitToHeight}>
  {#each shown as { title, verdict, isCustomText }, i (i)}
    <div class="item">
      <h2 dir="auto"><Text value={title} /></h2>
      {#if !isWall}<p dir="auto">
          {#if isCustomText}<Text value={verdict} />{:else}<Explained text={verdict} />{/if}
        </p>{/if}
    </div>
  {/each}
  {#if past.length === 0}<p>No lesson has reached its end.</p>{/if}
  {#if shown.length < past.length}<p class="soft">
      <Text value="+{past.length - shown.length}" />
    </p>{/if}
  {#if topScores}<div class="scores"><Scores {topScores} {own} {isWall} /></div>{/if}
</div>

<style>
  .verdicts {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 24em), 1fr));
    gap: 0.8em 2em;
    align-content: center;
    padding: 0.5em var(--edge);
    font-size: 0.9em;
  }

  .large {
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 36vw), 1fr));
    gap: 0.7em 1.5em;
    padding-inline: 6vw;
    align-content: safe center;
    overflow: hidden;
    font-size: max(var(--t-s), var(--fit, 1) * 1.6em);
    line-height: 1.2;
  }

  .large .item {
    display: grid;
    place-content: center;
    min-height: 2.6em;
    padding: 0.2em 0.6em;
    text-align: center;
    background: var(--page);
    border-radius: 0.3em;
  }

  .scores {
    grid-column: 1 / -1;
  }

  .large .scores {
    font-size: max(var(--t-s), 0.7em);
  }

  h2 {
    font-size: 1em;
  }
</style>
