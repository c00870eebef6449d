<script lang="ts">
  import type { WorkshopSummaryView } from '#features/workshop/lessons/public-view.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import { fitToHeight } from '#ui/base/kit/layout/fit-to-height.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import Scores from './Scores.svelte';

  /** The counts of a workshop, its scores and its verdicts. A wall has the last verdicts only if the counts leave space. */
  interface Props {
    readonly summary: WorkshopSummaryView;
    /** This person's score. */
    readonly own?: number | null;
    readonly isWall: boolean;
  }
  const { summary, own = null, isWall }: Props = $props();
  const { findings, verdicts, verdictsOmitted, topScores } = $derived(summary);

  const wallRows = 3;
  const shown = $derived(
    verdicts.filter((_, i) => !isWall || findings.length + verdicts.length - i <= wallRows),
  );
</script>

<div class={['verdicts', { large: isWall }]} {@attach isWall && fitToHeight}>
  {#if findings.length > 0}
    <ul aria-label="Our counts" class={{ ranked: findings.some(({ lesson }) => lesson) }}>
      {#each findings as { count, total, text, lesson }, i (i)}
        <li class={{ lesson }}>
          {#if lesson}
            <h2><Text value={lesson} /></h2>
          {/if}
          <p>
            {#if total > 0}
              <b class="number"><Text value="{count} of {total}" /></b>
            {/if}
            <Text value={text} />
          </p>
        </li>
      {/each}
    </ul>
  {:else if verdicts.length === 0}
    <p>No lesson has reached its end.</p>
  {/if}
  {#if topScores}
    <div class="minor"><Scores {topScores} {own} {isWall} /></div>
  {/if}
  {#if verdictsOmitted}
    <p class="minor">
      <Text value="The last {verdicts.length} of {verdicts.length + verdictsOmitted} results:" />
    </p>
  {/if}
  {#each shown as { title, verdict, isCustomText }, i (i)}
    <div class="minor">
      <h2 dir="auto"><Text value={title} /></h2>
      <p dir="auto">
        {#if isCustomText}<Text value={verdict} />{:else}<Explained text={verdict} />{/if}
      </p>
    </div>
  {/each}
</div>

<style>
  .verdicts {
    display: grid;
    gap: 0.8em;
    align-content: safe center;
    width: min(100%, 46em);
    margin-inline: auto;
    padding: 0.5em var(--edge);
    font-size: 0.9em;
  }

  .large {
    width: 100%;
    padding-inline: 8vw;
    overflow: hidden;
    font-size: max(var(--t-s), var(--fit, 1) * 1.7em);
    line-height: 1.2;
  }

  .large .minor {
    font-size: max(var(--t-s), 0.75em);
  }

  li {
    padding-block: 0.35em;
  }

  b,
  .lesson h2 {
    font-size: 1.35em;
  }

  .lesson {
    border-bottom: 1px solid var(--line);
  }

  /* The sentences to take home stand out, and the counts back them. */
  .ranked p {
    font-size: max(var(--t-s), 0.7em);
  }

  .ranked b {
    font-size: 1.15em;
  }

  .ranked li:not(.lesson) {
    padding-block: 0.2em 0;
  }

  h2 {
    font-size: 1em;
  }
</style>
