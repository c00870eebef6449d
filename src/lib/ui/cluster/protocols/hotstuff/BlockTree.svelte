<script lang="ts">
  import type { Attachment } from 'svelte/attachments';
  import type { ProtocolDetailProps } from '#ui/cluster/protocols/protocol-ui.ts';
  import { certificateFormOf } from '#protocols/hotstuff/setting.ts';
  import { capitalized } from '#ui/base/kit/text/names.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import Certificates from './Certificates.svelte';
  import { layoutBlockTree } from './layout.ts';
  import { blockPipelineOf, type ChainVariant } from './pipeline.ts';
  import PipelineStages from './PipelineStages.svelte';
  import { treeRowsOf, type TreeTableRow } from './tree-rows.ts';
  import { describeLeaders, isChainAtRest, describeChainStall } from './view-change-text.ts';
  import { mergeBlockTrees } from './merged-tree.ts';
  import TreeLines from './TreeLines.svelte';
  import TreeRow from './TreeRow.svelte';

  /** Draws the block tree from the top down, with its certificates and each replica's locked and committed block. */
  interface Props extends ProtocolDetailProps {
    readonly variant: ChainVariant;
  }
  const { seats, switches, variant, isSaved, Explained }: Props = $props();

  /** The digest of the block that the user has selected; `null` follows the newest block. */
  let pinned = $state<string | null>(null);

  const merged = $derived(mergeBlockTrees(seats));
  const rows = $derived(merged ? treeRowsOf(merged) : []);
  const layout = $derived(merged ? layoutBlockTree(rows, merged) : null);
  const pipeline = $derived(merged ? blockPipelineOf(merged, variant) : null);
  const trouble = $derived(merged ? describeChainStall(merged, pipeline?.waits ?? '') : '');
  const rest = $derived(
    merged && isChainAtRest(merged) ? 'Nothing to order: the chain rests.' : '',
  );
  const pipelineText = $derived(capitalized(`${pipeline?.text ?? ''}.`));
  const blocks = $derived(rows.filter((row) => row.kind === 'block'));
  const chosen = $derived(blocks.find(({ block }) => block.digest === pinned) ?? blocks.at(-1));

  const keyOf = (row: TreeTableRow) =>
    row.kind === 'block'
      ? `block ${row.block.digest}`
      : row.kind + ('views' in row ? row.views : '');

  function step(event: KeyboardEvent & { readonly currentTarget: HTMLElement }) {
    const by = { ArrowUp: -1, ArrowDown: 1, Home: -blocks.length, End: blocks.length }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    const buttons = [...event.currentTarget.querySelectorAll('button')];
    const at = buttons.findIndex((button) => button === document.activeElement) + by;
    buttons[Math.max(0, Math.min(buttons.length - 1, at))]?.focus();
  }

  let isFollowing = true;
  const watch = ({ currentTarget: { scrollHeight, scrollTop, clientHeight } }: Scrolled) =>
    (isFollowing = scrollHeight - scrollTop - clientHeight < 60);
  type Scrolled = UIEvent & { readonly currentTarget: HTMLElement };

  /** Keeps the newest row in sight, unless somebody scrolled up. */
  function follow(height: number): Attachment<HTMLElement> {
    return (node) => {
      if (height > 0 && isFollowing) node.scrollTop = node.scrollHeight;
    };
  }
</script>

{#if merged && layout && pipeline}
  <section class={['stack', { saved: isSaved }]} aria-label="Block tree">
    <p class="leads number"><Text value={describeLeaders(merged)} /></p>
    <PipelineStages {pipeline} />
    <p class={['status number', { trouble: trouble !== '' }]}>
      <Explained text={trouble || rest || pipelineText} />
    </p>
    <div
      class="tree"
      style:--lanes="{layout.width}px"
      onscroll={watch}
      {@attach follow(layout.height)}
    >
      <div class="rows" style:height="{layout.height}px">
        <TreeLines {rows} {layout} />
        <!-- svelte-ignore a11y_no_noninteractive_element_interactions (arrow keys move among its buttons) -->
        <ol aria-label="Blocks, oldest first" onkeydown={step}>
          {#each rows as row (keyOf(row))}
            <TreeRow
              {row}
              chosen={row === chosen && !isSaved}
              onChoose={(digest) =>
                (pinned = digest === blocks.at(-1)?.block.digest ? null : digest)
              }
            />
          {/each}
        </ol>
      </div>
    </div>
    {#if isSaved}
      <p class="soft">
        <Text
          value="A dashed block is proposed, a pale one is certified, and a filled one is committed.
          A line is a quorum certificate (QC), with the number of its signers. A tick names the replicas
          that have committed up to a block, and a lock those that are locked on it."
        />
      </p>
    {:else}
      <p class="detail">
        <Explained text={chosen?.description ?? 'No block has been proposed.'} />
      </p>
      <Certificates
        n={merged.names.length}
        quorum={merged.frontier.tree.quorum}
        aggregate={certificateFormOf(switches) === 'aggregate'}
      />
    {/if}
  </section>
{/if}

<style>
  section {
    --gutter: 56px;
    flex: none;
    min-width: 0;
    font-size: var(--t-s);
    line-height: 1.35;
    container-type: inline-size;
  }

  .leads {
    font-weight: var(--semibold);
  }

  .status {
    min-height: 1.35em;
    color: var(--ink-soft);
    text-wrap: pretty;
  }

  .trouble {
    color: var(--unknown);
  }

  .tree {
    overflow: auto;
    background: var(--raised);
    border: 1px solid var(--line);
    border-radius: var(--radius);
  }

  .rows {
    position: relative;
  }

  .detail {
    min-height: 4.05em;
    text-wrap: pretty;
  }

  /* A slide is wide and low, so the words stand beside the tree. */
  .saved {
    grid-template: auto auto auto 1fr / minmax(0, 1fr) 290px;
    column-gap: var(--s4);

    .tree {
      grid-area: 1 / 1 / -1;
      align-self: start;
    }

    /* The margin is room for a wider font. */
    > p {
      margin-right: var(--s4);
    }

    /* The stages of the pipeline then arrange themselves as on a phone. */
    > :global(ol) {
      container-type: inline-size;
      white-space: nowrap;
    }
  }

  @media (--narrow) {
    section:not(.saved) .status {
      min-height: 2.7em;
    }
  }

  @media (--not-narrow) {
    .detail {
      min-height: 2.7em;
    }

    section:not(.saved) .tree {
      max-height: 40vh;
    }
  }
</style>
