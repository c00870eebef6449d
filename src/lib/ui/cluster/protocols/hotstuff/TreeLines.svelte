<script lang="ts">
  import { treeDotRadius, treeRowHeight, treeLaneX, type BlockTreeLayout } from './layout.ts';
  import type { TreeTableRow } from './tree-rows.ts';

  /** Draws certificates as lines between blocks, and dots for missing blocks. `TreeRow` shows the text. */
  interface Props {
    readonly rows: readonly TreeTableRow[];
    readonly layout: BlockTreeLayout;
  }
  const { rows, layout }: Props = $props();
  const middleOf = (row: TreeTableRow, i: number): number =>
    (layout.tops[i] ?? 0) + treeRowHeight(row) / 2;
</script>

<svg width={layout.width} height={layout.height} aria-hidden="true">
  {#each layout.lines as line (line.key)}
    <path class={['line', { faded: line.faded }]} d={line.path} stroke-width={line.width} />
    {#if line.label}
      <text translate="no" x={line.x} y={line.y} class={{ faded: line.faded }}>
        {line.label}
      </text>
    {/if}
  {/each}
  {#each rows as row, i (i)}
    {#if row.kind === 'root' || row.kind === 'open'}
      <circle class={row.kind} cx={treeLaneX(0)} cy={middleOf(row, i)} r={treeDotRadius} />
    {/if}
  {/each}
</svg>

<style>
  svg {
    position: absolute;
    inset: 0 auto auto var(--gutter);
    overflow: visible;
    pointer-events: none;
  }

  .line {
    fill: none;
    stroke: var(--ink-soft);
  }

  text {
    fill: var(--ink-soft);
    font-size: 0.6875rem;
    font-variant-numeric: tabular-nums;
    dominant-baseline: middle;
  }

  .faded {
    opacity: 0.5;
  }

  .root {
    fill: var(--ink-soft);
  }

  .open {
    fill: none;
    stroke: var(--ink-soft);
    stroke-width: 1.5;
    stroke-dasharray: 2.5 2;
  }
</style>
