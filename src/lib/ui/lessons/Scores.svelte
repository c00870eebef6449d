<script lang="ts">
  import type { Best } from '#lib/lessons/messages.ts';

  /** The best few. */
  const { best }: { best: Best } = $props();
</script>

<p>
  <strong>Right answers so far:</strong>
  {#each best as { id, name, sum }, i (id)}{i > 0 ? ' · ' : ''}<span>
      {name}
      {sum}
    </span>{:else}none{/each}
</p>

<style>
  span {
    white-space: nowrap;
  }
</style>
