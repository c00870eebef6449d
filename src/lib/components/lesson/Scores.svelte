<script lang="ts">
  import type { Workshop } from '../../lesson/messages.ts';
  import { added } from '../../lesson/run.ts';

  /** The best ten, if the facilitator wants a score. */
  const { workshop }: { workshop: Workshop } = $props();
  const best = $derived(
    added(workshop.past.flatMap(({ points }) => points))
      .filter(([, sum]) => sum > 0)
      .slice(0, 10),
  );
</script>

{#if workshop.isScored}
  <p>
    <strong>Right answers so far:</strong>
    {#each best as [name, sum], i (name)}{i > 0 ? ' · ' : ''}<span>
        {name}
        {sum}
      </span>{:else}none{/each}
  </p>
{/if}

<style>
  span {
    white-space: nowrap;
  }
</style>
