<script lang="ts">
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import type { LegendFilter } from './legend-filter.ts';

  /** Explains the letters on messages, if the protocol uses any. */
  const { only }: LegendFilter = $props();
  const room = getRoomProtocol();
  const terms = $derived(room.screen.terms);
  const shown = $derived(
    terms.letters.filter(({ letters }) => only?.has(`letters ${letters}`) ?? true),
  );
</script>

{#if shown.length > 0}
  <section>
    {#if !only}<h3>Messages</h3>{/if}
    <dl>
      {#each shown as { letters, name, meaning } (letters)}
        <dt>
          <b style:background={eraColour(3, terms.firstEra)}><Text value={letters} /></b>
        </dt>
        <dd>
          <strong><Text value={name} /></strong><Text value=": {meaning}" />
        </dd>
      {/each}
    </dl>
  </section>
{/if}

<style>
  h3 {
    margin-bottom: var(--s2);
    font-size: var(--t-m);
  }

  dl {
    display: grid;
    grid-template-columns: 40px minmax(0, 1fr);
    gap: var(--s1) var(--s3);
    font-size: var(--t-s);
  }

  b {
    display: inline-block;
    min-width: 30px;
    padding: 0 6px;
    color: var(--on-term);
    font-size: var(--t-xs);
    line-height: 1.5;
    text-align: center;
    border: 1.2px solid var(--ink);
    border-radius: 9px;
  }
</style>
