<script lang="ts">
  import type { EntrySummary } from '#protocols/shared/contract/display/summary.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { andMoreSuffix } from '#protocols/shared/contract/display/summary.ts';
  import { typedCommandText } from '#ui/cluster/model/batch-text.ts';
  import type { ValueLabel } from '#ui/cluster/model/value-labels.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';

  /** The command of one row, spelled out. Where replicas differ, each version has a line, with the colour of its cells. */
  interface Props {
    readonly versions: readonly EntrySummary[];
    /** The label (name and colour) of each differing command in this row. Empty if the replicas agree. */
    readonly values: readonly ValueLabel[];
  }
  const { versions, values }: Props = $props();
  const room = getRoomProtocol();
</script>

{#if versions.length > 1}
  <b class="tone-unknown">
    <Text value="{versions.length} versions" />
  </b>
{/if}
{#each versions as { batch }, i (i)}
  {const value = $derived(values[i])}
  <p>
    {#if value}
      <i translate="no" style:background={value.colour}>
        {value.name === value.letter ? value.letter : ''}
      </i>
    {/if}
    <span>
      {#if batch.command}
        <code translate="no">{typedCommandText(batch.command)}</code>
        {#if batch.more}
          <span class="soft"><Text value={andMoreSuffix(batch)} /></span>
        {/if}
      {:else}
        <span class="soft"><Text value={batch.label || room.screen.terms.noop} /></span>
      {/if}
    </span>
  </p>
{:else}
  <p class="soft">no longer shown</p>
{/each}

<style>
  b,
  p {
    font-size: var(--t-xs);
    line-height: 1.25;
  }

  b {
    display: block;
  }

  p {
    display: flex;
    gap: var(--s1);
    align-items: flex-start;
    overflow-wrap: anywhere;
  }

  code {
    font-size: inherit;
  }

  /* The normal font is narrower than monospace, so most commands fit on one line. */
  @container log (max-width: 420px) {
    code {
      font-family: inherit;
    }
  }

  i {
    flex: none;
    min-width: 1.1em;
    min-height: 1.1em;
    color: var(--on-term);
    font-style: normal;
    font-weight: var(--bold);
    line-height: 1.1;
    text-align: center;
    border-radius: 3px;
  }
</style>
