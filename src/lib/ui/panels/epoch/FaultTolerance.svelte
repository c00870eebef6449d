<script lang="ts">
  import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
  import { describeTolerance } from './epoch-text.ts';

  /** How many faults a cluster of this size tolerates, in one line. *Why?* shows the figures. */
  interface Props {
    readonly protocol: RoomProtocolName;
    readonly size: number;
    readonly switches: readonly string[];
  }
  const { protocol, size, switches }: Props = $props();
  let isOpen = $state(false);
</script>

<p class="line small number">
  <span role="status"><Text value={describeTolerance(protocol, size, switches)} /></span>
  <button type="button" aria-haspopup="dialog" onclick={() => (isOpen = true)}>Why?</button>
</p>

{#if isOpen}
  {const { figures, text } = $derived(protocolUiOf(protocol).terms.faultTolerance(size, switches))}
  <Sheet title="What {protocolNamed(protocol).title} tolerates" onClose={() => (isOpen = false)}>
    <dl class="number">
      {#each figures as { symbol, value, meaning } (symbol)}
        <div>
          <dt class="soft"><Explained text={symbol} /></dt>
          <dd>
            <b><Text {value} /></b> <span class="small soft"><Text value={meaning} /></span>
          </dd>
        </div>
      {/each}
    </dl>
    <p class="number"><Explained {text} /></p>
  </Sheet>
{/if}

<style>
  .line {
    text-align: center;
  }

  button {
    min-height: 24px;
    padding: 0 2px;
    text-decoration: underline;
    text-underline-offset: 0.2em;
    background: none;
    border: 0;
  }

  dl {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    gap: var(--s3);
  }

  dt {
    font-style: italic;
  }

  dd {
    display: grid;
    line-height: 1.2;
  }

  b {
    font-size: var(--t-2xl);
  }
</style>
