<script lang="ts">
  import type { ReceivedOrder } from '#protocols/generals/rules.ts';
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import { namesOnPath, orderLabel, quoteRelayedOrder } from './order-text.ts';

  /** Draws each relayed order as a square in the colour of its round: filled for attack, hollow for retreat. */
  const { heard, names }: { heard: readonly ReceivedOrder[]; names: readonly string[] } = $props();
  const attacks = $derived(heard.filter(({ order }) => order === 1).length);
</script>

<span class="paths" role="img" aria-label="{attacks} of {heard.length} say attack">
  {#each heard as one, i (i)}
    <i
      class={orderLabel(one)}
      title="{namesOnPath(one.path, names).at(-1)}: {quoteRelayedOrder(one, names)}"
      style:--round={eraColour(one.path.length, 1)}
      style:font-size="{Math.max(0.7, 1.9 - 0.4 * one.path.length)}em"
    ></i>
  {/each}
</span>

<style>
  .paths {
    display: flex;
    flex-wrap: wrap;
    gap: 2px;
  }

  i {
    width: 1em;
    height: 1em;
    border: 1px solid var(--ink-soft);
    border-radius: 2px;
  }

  .attack {
    background: var(--round);
  }

  .nothing {
    border-style: dotted;
  }
</style>
