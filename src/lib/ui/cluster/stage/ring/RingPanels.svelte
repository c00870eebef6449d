<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import Zigzag from '#ui/cluster/signs/Zigzag.svelte';
  import { boxStyle, type Box } from './geometry.ts';
  import type { RingLayout } from './layout.ts';
  import type { SideHeading } from './sides.ts';

  /** The background of a partitioned ring: a panel with a heading for each side, and a zigzag between the panels. */
  interface Props {
    readonly layout: RingLayout;
    readonly headings: readonly SideHeading[];
    /** The names on each side, for screen readers. */
    readonly members: readonly string[];
    readonly isMovable: boolean;
    /** The panel that a dragged replica would go to; -1 for none. */
    readonly target: number;
  }
  const { layout, headings, members, isMovable, target }: Props = $props();
  const { panels, isStacked, fonts } = $derived(layout);

  /** The minimum width for showing the drag hint beside a heading, in multiples of the heading's font size. */
  const hintWidthMin = 24;

  /** Returns the box for the zigzag line: centred between two panels, and half as thick as their gap. */
  function gapBetween(a: Box, b: Box): Box {
    const gap = isStacked ? b.y - a.y - a.height : b.x - a.x - a.width;
    return isStacked
      ? { ...b, y: b.y - 0.75 * gap, height: gap / 2 }
      : { ...b, x: b.x - 0.75 * gap, width: gap / 2 };
  }
</script>

{#each panels as { box, heading }, i (i)}
  {const before = $derived(panels[i - 1])}
  {#if before}
    <div style={boxStyle(gapBetween(before.box, box))}><Zigzag isHorizontal={isStacked} /></div>
  {/if}
  <div class={['panel', { target: i === target }]} style={boxStyle(box)}></div>
  {#if heading}
    <p class="heading" style={boxStyle(heading)}>
      <strong class="number tone-{headings[i]?.tone}" style:font-size="{fonts.heading}px">
        <Text value={headings[i]?.text} />
      </strong>
      <span class="unseen"><Text value={members[i]} /></span>
      {#if isMovable && i === 1 && heading.width > hintWidthMin * fonts.heading}
        <span class="soft ellipsis">Drag a replica across.</span>
      {/if}
    </p>
  {/if}
{/each}

<style>
  div,
  p {
    position: absolute;
  }

  .panel {
    background: var(--page);
    border-radius: 0.8em;
  }

  .target {
    box-shadow: inset 0 0 0 2px var(--ink);
  }

  .heading {
    display: flex;
    gap: 1em;
    align-items: baseline;
    justify-content: space-between;
    padding-inline: 0.3em;
    overflow: hidden;
    line-height: 1.25;
    text-wrap: balance;
  }

  .tone-grey {
    color: var(--ink-faint);
  }
</style>
