<script lang="ts">
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { DrawnLie } from '#ui/cluster/lies/told/drawn-lie.ts';
  import type { Faces } from '#ui/cluster/model/faces.ts';
  import Badge from '#ui/cluster/signs/Badge.svelte';
  import {
    boxStyle,
    centreOf,
    distanceBetween,
    headingDegrees,
    stepTowards,
    type Point,
  } from './geometry.ts';
  import { describeDrawnLie, lieLayoutOf, type LieStage } from './lie-layout.ts';

  /** Draws a lie on the ring: arrows from the liar, a card for each version, and marks where replicas compared them. */
  interface Props {
    readonly lie: DrawnLie;
    readonly stage: Omit<LieStage, 'signature'>;
    /** Arrows begin and end this far from the centre of a replica. */
    readonly reach: number;
    readonly nameOf: (id: ReplicaId) => string;
    readonly faces: Faces;
  }
  const { lie, stage, reach, nameOf, faces }: Props = $props();
  const signature = $derived(lie.isSigned && lie.liar ? `signed by ${nameOf(lie.liar)}` : '');
  const layout = $derived(lieLayoutOf(lie, { ...stage, signature }));
</script>

{#snippet arrow(from: Point, to: Point)}
  {const tip = $derived(stepTowards(to, from, reach))}
  {const base = $derived(stepTowards(tip, from, stage.font / 2))}
  <path d="M{from.x} {from.y}L{base.x} {base.y}" />
  <path
    class="head"
    d="M0 0-0.9-0.45V0.45Z"
    transform="translate({tip.x} {tip.y}) rotate({headingDegrees(from, to)}) scale({stage.font})"
  />
{/snippet}

<p class="unseen"><Text value={describeDrawnLie(lie, nameOf, faces.bySeat)} /></p>
{#if layout}
  <div class="lie" aria-hidden="true" style:font-size="{stage.font}px">
    <svg>
      {#each layout.marks as { box, between }, i (i)}
        <g class="compared">
          {#each between as place, j (j)}
            {#if distanceBetween(centreOf(box), place) > reach + 2 * stage.font}
              {@render arrow(centreOf(box), place)}
            {/if}
          {/each}
        </g>
      {/each}
      {#each layout.cards as { box, to }, i (i)}
        <g class={['told', { many: to.length > 4 }]}>
          {#if box}
            {const middle = $derived(centreOf(box))}
            {const start = $derived(stepTowards(layout.liar, middle, reach))}
            <path class="trunk" d="M{start.x} {start.y}L{middle.x} {middle.y}" />
          {/if}
          {#each to as place, j (j)}
            {@render arrow(box ? centreOf(box) : stepTowards(layout.liar, place, reach), place)}
          {/each}
        </g>
      {/each}
    </svg>
    {#each layout.cards as { box, version, text }, i (i)}
      {#if box}
        <div
          class="card"
          style={boxStyle(box)}
          style:background={faces.colourOf(version.value ?? null)}
        >
          {#if version.isVerbatim}
            <b class="ellipsis" translate="no">{text}</b>
          {:else}
            <b class="ellipsis"><Text value={text} /></b>
          {/if}
          {#if layout.showsSignature}
            <span class="signature ellipsis">
              <Text value={signature} />
            </span>
          {/if}
        </div>
      {/if}
    {/each}
    {#each layout.marks as { box, text }, i (i)}
      <div class="mark" style={boxStyle(box)}>
        <Badge symbol="compared" tone="fail" />
        {#if text}
          <b class="ellipsis"><Text value={text} /></b>
        {/if}
      </div>
    {/each}
  </div>
{/if}

<style>
  .lie,
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    pointer-events: none;
  }

  .told {
    color: var(--fail);
    stroke-width: 0.17em;
  }

  .compared {
    color: var(--ink-soft);
    stroke-width: 0.1em;
  }

  .many path:not(.trunk) {
    stroke-width: 0.08em;
  }

  path {
    stroke: currentColor;
  }

  .head {
    fill: currentColor;
    stroke: none;
  }

  /* Cards and marks lie above the messages in flight, so that their text stays readable. */
  .card,
  .mark {
    position: absolute;
    z-index: 1;
    display: flex;
    align-items: center;
    line-height: 1.25;
  }

  .card {
    flex-direction: column;
    justify-content: center;
    padding-inline: 0.35em;
    color: var(--on-term);
    border: 0.1em solid var(--ink);
    border-radius: 0.45em;

    > * {
      max-width: 100%;
      font-size: 1em;
    }

    .signature {
      font-size: max(var(--text-min, 11px), 0.82em);
    }
  }

  .mark {
    --badge: 1.8em;
    gap: 0.3em;
    color: var(--fail);
    background: var(--fail-wash);
    border-radius: 1em;
  }
</style>
