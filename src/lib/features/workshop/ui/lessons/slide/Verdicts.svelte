<script lang="ts">
  import type { TopScores } from '#features/workshop/lessons/messages.ts';
  import type { HallView } from '#features/workshop/lessons/public-view.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import { fitToHeight } from '#ui/base/kit/fit-to-height.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import Scores from './Scores.svelte';

  /** The verdicts of a workshop, and its scores. */
  interface Props {
    readonly past: NonNullable<HallView['summary']>['verdicts'];
    /** `null` unless the room keeps a score. */
    readonly topScores: TopScores | null;
    /** This person's score. */
    readonly own?: number | null;
    readonly isWall?: boolean;
  }
  const { past, topScores, own = null, isWall = false }: Props = $props();
</script>

<div class="verdicts" class:large={isWall} {@attach isWall && fitToHeight}>
  {#each past as { title, verdict, isCustomText }, i (i)}
    <div data-spare={past.length + i}>
      <h2 dir="auto"><Text value={title} /></h2>
      <p data-spare={i} dir="auto">
        {#if isCustomText}<Text value={verdict} />{:else}<Explained text={verdict} />{/if}
      </p>
    </div>
  {:else}<p>No lesson has reached its end.</p>{/each}
  {#if topScores}<Scores {topScores} {own} />{/if}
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
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 28vw), 1fr));
    gap: 0.5em 1.5em;
    align-content: safe center;
    overflow: hidden;
    font-size: max(var(--t-s), var(--fit, 1) * 1em);
    line-height: 1.2;
  }

  h2 {
    font-size: 1em;
  }
</style>
