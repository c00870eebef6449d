<script lang="ts">
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { SeatPlan } from './seat-plan.ts';

  /** Chooses the number of seats. Bots take those that stay free. */
  interface Props {
    readonly plan: Pick<SeatPlan, 'size' | 'sizeMin' | 'sizeMax'>;
    readonly onChoose: (size: number) => void;
  }
  const { plan, onChoose }: Props = $props();
</script>

{#snippet step(label: string, sign: string, size: number)}
  {const isAllowed = $derived(size >= plan.sizeMin && size <= plan.sizeMax)}
  <button
    class="icon"
    type="button"
    aria-label={label}
    aria-disabled={!isAllowed}
    onclick={() => isAllowed && onChoose(size)}
  >
    <span translate="no">{sign}</span>
  </button>
{/snippet}

<div class="row tight">
  {@render step('One seat fewer', '−', plan.size - 1)}
  <b class="number" role="status"><Text value={pluralize(plan.size, 'seat')} /></b>
  {@render step('One seat more', '+', plan.size + 1)}
</div>

<style>
  div {
    flex: none;
  }

  b {
    min-width: 5.2em;
    text-align: center;
    white-space: nowrap;
  }
</style>
