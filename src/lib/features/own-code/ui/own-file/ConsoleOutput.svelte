<script lang="ts">
  import ScrollRegion from '#ui/base/kit/layout/ScrollRegion.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';

  /** Shows the file's console output. It scrolls to new lines, unless the user has scrolled up. */
  interface Props {
    readonly prints: readonly string[];
    readonly seats: readonly SeatView[];
  }
  const { prints, seats }: Props = $props();
  const numbers = $derived(seats.map(({ name, mine }, i) => `${i + 1} is ${mine ? 'you' : name}`));
</script>

{#if prints.length === 0}
  <p class="soft">
    What <code translate="no">console.log</code> prints appears here, only for you.
  </p>
{:else}
  <p class="soft"><Text value="Its prints, only for you. In the file, {numbers.join(', ')}." /></p>
  <div>
    <ScrollRegion label="Prints">
      <pre class="mono" translate="no">{prints.join('\n')}</pre>
    </ScrollRegion>
  </div>
{/if}

<style>
  /* A reversed column stays scrolled to its end while lines are added. */
  div > :global(*) {
    display: flex;
    flex-direction: column-reverse;
    max-height: 9lh;
    background: var(--sunken);
    border-radius: var(--radius);
  }

  pre {
    margin: 0;
    padding: var(--s2);
    font-size: var(--t-xs);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
