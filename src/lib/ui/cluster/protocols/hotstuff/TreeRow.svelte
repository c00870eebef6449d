<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import BlockBox from './BlockBox.svelte';
  import { batchText } from '#ui/cluster/model/batch-text.ts';
  import { blockBoxWidth, treeRowHeight, treeLaneX } from './layout.ts';
  import BlockMarkChip from './BlockMarkChip.svelte';
  import type { TreeTableRow } from './tree-rows.ts';

  /** One row of the block tree. Clicking a block shows its details. */
  interface Props {
    readonly row: TreeTableRow;
    readonly chosen: boolean;
    readonly onChoose: (digest: string) => void;
  }
  const { row, chosen, onChoose }: Props = $props();
</script>

<li class={row.kind} style:height="{treeRowHeight(row)}px">
  {#if row.kind === 'block'}
    {const { block } = $derived(row)}
    <button
      class={['quiet', { chosen }]}
      type="button"
      tabindex={chosen ? 0 : -1}
      title={row.description}
      onclick={() => onChoose(block.digest)}
      onfocus={() => onChoose(block.digest)}
    >
      <span class="gutter number">
        <span><Text value="view {block.view}" /></span>
        <span class="who"><Text value={row.proposer} /></span>
      </span>
      <span class="lanes" style:padding-left="{treeLaneX(block.lane) - blockBoxWidth / 2}px">
        <BlockBox {block} />
      </span>
      <span class="content {block.standing}">
        <span class="batch mono ellipsis">
          <Text value={batchText(block.batch) || 'empty block'} />
        </span>
        <span class="second row loose">
          <span class="says"><Text value={row.statusText} /></span>
          {#each row.marks as mark (mark.kind)}<BlockMarkChip {mark} />{/each}
        </span>
      </span>
    </button>
  {:else}
    <span class="gutter number"><Text value={row.kind === 'root' ? '' : row.views} /></span>
    <span class="lanes"></span>
    <span class="content">
      <span class="text"><Text value={row.text} /></span>
      {#if row.kind === 'root'}
        {#each row.marks as mark (mark.kind)}<BlockMarkChip {mark} />{/each}
      {/if}
    </span>
  {/if}
</li>

<style>
  li,
  button {
    display: grid;
    grid-template-columns: var(--gutter) var(--lanes) minmax(124px, 1fr);
    align-items: center;
  }

  button {
    grid-column: 1 / -1;
    justify-content: stretch;
    gap: 0;
    height: 100%;
    padding: 0;
    font-weight: var(--regular);
    text-align: left;
    border: 0;
  }

  .chosen {
    background: var(--sunken);
  }

  .gutter {
    display: grid;
    padding-left: 6px;
    overflow: hidden;
    color: var(--ink-soft);
    font-size: var(--t-xs);
    line-height: 1.25;
    white-space: nowrap;
  }

  .who {
    overflow: hidden;
    color: var(--ink);
    font-weight: var(--semibold);
    text-overflow: ellipsis;
  }

  .content {
    display: grid;
    container-type: inline-size;
    min-width: 0;
    padding: 0 var(--s2) 0 var(--s1);
    font-size: var(--t-s);
    line-height: 1.3;
  }

  li:not(.block) .content {
    display: flex;
    gap: var(--s2);
    align-items: center;
    overflow: hidden;
    color: var(--ink-soft);
    font-size: var(--t-xs);
    line-height: 1.2;
    white-space: nowrap;
  }

  .text {
    display: -webkit-box;
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    white-space: normal;
  }

  .batch {
    font-weight: var(--semibold);
  }

  .second {
    height: 1.3em;
    overflow: hidden;
    white-space: nowrap;
  }

  .says {
    color: var(--ink-soft);
    font-size: var(--t-xs);
  }

  /* In a narrow row, hide the status word visually if a mark beside it gives the same information. */
  @container (max-width: 200px) {
    /* The inherited font is narrower, so the value at the end of a command stays visible. */
    .batch {
      font-family: inherit;
    }

    .says:not(:only-child) {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }

  .abandoned .batch {
    color: var(--ink-faint);
    font-weight: var(--regular);
  }
</style>
