<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { TopScores } from '#features/workshop/lessons/messages.ts';

  /** The best few, and on a person's screen their own score. */
  const { topScores, own = null }: { topScores: TopScores; own?: number | null } = $props();
</script>

<p>
  <strong>Right answers so far:</strong>
  {#each topScores as { id, name, sum }, i (id)}<Text value={i > 0 ? ' · ' : ''} /><span
      translate="no"
    >
      <bdi>{name}</bdi>
      {sum}
    </span>{:else}<Text value="none" />{/each}
</p>
{#if own !== null}<p><strong>Your right answers:</strong> <Text value={own} /></p>{/if}

<style>
  span {
    white-space: nowrap;
  }
</style>
