<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { TopScores } from '#features/workshop/lessons/messages.ts';

  /** Shows the top scores and, on a person's own screen, that person's score. */
  interface Props {
    readonly topScores: TopScores;
    readonly own: number | null;
    readonly isWall: boolean;
  }
  const { topScores, own, isWall }: Props = $props();
</script>

<p>
  <strong><Text value={isWall ? 'Scores:' : 'Right answers so far:'} /></strong>
  {#each topScores as { name, sum }, i (i)}
    <Text value={i > 0 ? ' · ' : ''} /><span class="score" translate="no">
      <bdi>{name}</bdi>
      {sum}
    </span>
  {:else}
    <Text value="none" />
  {/each}
</p>
{#if own !== null && !isWall}
  <p><strong>Your right answers:</strong> <Text value={own} /></p>
{/if}

<style>
  .score {
    white-space: nowrap;
  }
</style>
