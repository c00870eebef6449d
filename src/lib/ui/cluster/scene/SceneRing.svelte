<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { ClusterScene } from '#runtime/hall/cluster-scene.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import Cell from './Cell.svelte';
  import {
    labelWidthMax,
    statusWidthMax,
    type PlacedSeat,
    type SceneRingLayout,
  } from './layout.ts';
  import PartitionLine from './PartitionLine.svelte';
  import SceneLinks from './SceneLinks.svelte';
  import SceneNode from './SceneNode.svelte';
  import { getOwnSeatId } from './own-seat-context.ts';
  import SceneSeatName from './SceneSeatName.svelte';
  import { sceneSeatStatusText } from './scene-text.ts';
  import { cellSizeOf, discDiameter } from './sizes.ts';

  /** Draws the seats and their links, grouped by the sides of any partition. */
  interface Props {
    readonly scene: ClusterScene;
    readonly layout: SceneRingLayout;
    /** Whether the ring shows the seats' speech bubbles. */
    readonly hasFacts: boolean;
    readonly overlay?: Snippet<[seats: readonly PlacedSeat[]]> | undefined;
  }
  const { scene, layout, hasFacts, overlay }: Props = $props();
  const ownSeatId = getOwnSeatId();
  const { distance, eraLabel, areSidesPlanned = false } = $derived(scene);
  const { seats, sides } = $derived(layout);
  /** A ring with arrows must not stretch, or the arrows would move under the labels placed around them. */
  const hasArrows = $derived(scene.arrows.length > 0);
</script>

<div
  class={['ring', { split: sides.length > 1 }]}
  style:--disc="{discDiameter}em"
  style:--label="{labelWidthMax}em"
  style:--status="{statusWidthMax}em"
  style:max-height="{(hasArrows ? 1 : 1.3) * layout.height}em"
  style:max-width={hasArrows ? `${layout.width}em` : undefined}
>
  {#each sides.length > 1 ? sides : [] as { left, width }, i (i)}
    {const next = $derived(sides[i + 1])}
    <div class="side" style:left="{left}%" style:width="{width}%">
      <Text value={distance?.sites[i] ?? ''} />
    </div>
    {#if next}
      <div class="gap" style:left="{left + width}%" style:right="{100 - next.left}%">
        {#if distance}
          <b><Text value="← {distance.label} →" /></b>
        {:else}
          <PartitionLine isPlanned={areSidesPlanned} />
        {/if}
      </div>
    {/if}
  {/each}
  <div class="seats" style:top="{layout.top}em" style:bottom="{layout.bottom}em">
    <SceneLinks {scene} {layout} />
    {#each seats as { seat, place, x, y, label } (place)}
      <div class="seat" style:left="{x}%" style:top="{y}%">
        <SceneNode {seat} />
        <div
          class={['label', { above: label.y + label.height < 0, below: label.y > 0 }]}
          style:height="{label.height.toFixed(2)}em"
          style:translate="calc({(label.x + label.width / 2).toFixed(2)}em - 50%) {label.y.toFixed(
            2,
          )}em"
        >
          <SceneSeatName {seat} />
          <span class={['status', { fault: seat.liar || seat.condition !== 'running' }]}>
            <Text value={sceneSeatStatusText(seat, ownSeatId())} />
          </span>
          {#each hasFacts ? seat.facts : [] as cell, i (i)}
            <span
              class="fact"
              style:max-width="{cellSizeOf(cell, labelWidthMax).width.toFixed(1)}em"
            >
              <Cell {cell} isSaid />
            </span>
          {/each}
        </div>
      </div>
    {/each}
    {@render overlay?.(seats)}
  </div>
  {#if eraLabel}
    <p><Text value="In the circle: its {eraLabel}" /></p>
  {/if}
</div>

<style>
  .ring {
    --text-min: 1em;

    position: relative;
    flex: 1;
    width: 100%;
    margin-inline: auto;
  }

  .split {
    --ground: var(--page);
  }

  .side,
  .gap {
    position: absolute;
    inset-block: 0;
    font-weight: var(--bold);
    text-align: center;
  }

  .side {
    padding-top: 0.2em;
    white-space: nowrap;
    background: var(--ground);
    border-radius: 0.5em;
  }

  .gap {
    --ground: var(--surface);

    display: grid;

    b {
      padding-top: 0.2em;
      color: var(--unknown);
      white-space: nowrap;
    }
  }

  .seats {
    position: absolute;
    inset-inline: 0;
  }

  .seat {
    position: absolute;
    /* Seats lie above the overlay, so that no message covers a name. */
    z-index: 1;
    display: flex;
    translate: -50% -50%;
  }

  .label {
    position: absolute;
    top: 50%;
    left: 50%;
    display: grid;
    grid-auto-rows: max-content;
    grid-template-columns: minmax(0, 1fr);
    align-content: center;
    justify-items: center;
    width: var(--label);
    text-align: center;
  }

  .above {
    align-content: end;
  }

  .below {
    align-content: start;
  }

  .status {
    min-width: min-content;
    max-width: calc(var(--status) / 0.8);
    font-size: 0.8em;
    font-weight: var(--bold);
    overflow-wrap: normal;
    background: var(--ground);
  }

  .fault {
    color: var(--fail);
  }

  .fact {
    margin-top: 0.35em;
  }

  p {
    position: absolute;
    inset: auto 0 0.15em;
    font-size: 0.8em;
    color: var(--ink-soft);
    text-align: center;
    white-space: nowrap;
  }
</style>
