<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { filteredValueColour } from '#ui/cluster/model/value-labels.ts';
  import type { LieVersion } from './lie-versions.ts';

  /** Shows one version of a lie. A command has the same background colour as on the ring and in the log. */
  const { version }: { readonly version: Omit<LieVersion, 'to'> } = $props();
  const { text, isVerbatim, value } = $derived(version);
</script>

{#if isVerbatim}
  <strong class="mono" translate="no" style:background={filteredValueColour(value ?? null)}>
    {text}
  </strong>
{:else}
  <strong class="plain"><Text value={text} /></strong>
{/if}

<style>
  strong {
    display: inline-block;
    max-width: 100%;
    padding: 0.1em 0.45em;
    color: var(--on-term);
    border-radius: 0.3em;
    overflow-wrap: anywhere;
  }

  .plain {
    color: var(--ink);
    font-weight: var(--semibold);
    background: var(--sunken);
  }
</style>
