<script lang="ts">
  import type { ValueLabel } from '#ui/cluster/model/value-labels.ts';

  /** A legend below a picture, which explains the values that are shown as letters. */
  const { values }: { readonly values: readonly ValueLabel[] } = $props();
  const lettered = $derived(values.filter(({ name, letter }) => name === letter));
</script>

{#if lettered.length > 0}
  <ul class="wrap small" aria-label="Values">
    {#each lettered as value (value.letter)}
      <li>
        <b translate="no" style:background={value.colour}>{value.letter}</b>
        <code translate="no">{value.text}</code>
      </li>
    {/each}
  </ul>
{/if}

<style>
  li {
    overflow-wrap: anywhere;
  }

  b {
    padding: 0 var(--s1);
    color: var(--on-term);
    border-radius: 3px;
  }
</style>
