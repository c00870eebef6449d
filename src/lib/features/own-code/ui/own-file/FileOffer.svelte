<script lang="ts">
  import ScrollRegion from '#ui/base/kit/layout/ScrollRegion.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { formatLineCount } from './file-text.ts';

  /** Shows a file that a facilitator offers. The user can read it first, and it runs only after they accept it. */
  interface Props {
    readonly source: string;
    readonly offeredBy: string;
    readonly onAccept: (source: string) => void;
  }
  const { source, offeredBy, onAccept }: Props = $props();
  let isReading = $state(false);
</script>

{#snippet accept()}
  <button class="primary compact" type="button" onclick={() => onAccept(source)}>
    Use the offered file
  </button>
{/snippet}

<div class="offer stack tight wash-ok">
  <p role="status">
    <strong><Text value="{offeredBy} offers a file to everybody," /></strong>
    <Text
      value="{formatLineCount(source)}. It would run in a sandbox, and your draft stays as it is."
    />
  </p>
  <div class="row wrap tight">
    {@render accept()}
    <button class="compact" type="button" onclick={() => (isReading = true)}>Read it</button>
  </div>
</div>

{#if isReading}
  <Sheet title="The offered file" onClose={() => (isReading = false)} wide>
    <ScrollRegion label="Its text"><pre class="mono" translate="no">{source}</pre></ScrollRegion>
    {@render accept()}
  </Sheet>
{/if}

<style>
  .offer {
    padding: var(--s2) var(--s3);
    color: var(--ink);
    border-radius: var(--radius);
  }

  pre {
    margin: 0;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
