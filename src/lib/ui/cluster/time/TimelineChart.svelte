<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { milestonesOf, type StageHistory } from './stage-history.ts';
  import {
    type TimelineWindow,
    eventMarkPositions,
    historyGapRanges,
    markColours,
    leaderBandFill,
    leaderBandLabel,
    leaderBandsOf,
    messageRatePath,
    timelineLabelsOf,
  } from './timeline-layout.ts';

  /** Charts a time window of a run: its events, its message rate, and the terms that had a leader. */
  interface Props {
    readonly run: StageHistory;
    readonly frame: TimelineWindow;
  }
  const { run, frame }: Props = $props();
  const hatch = $props.id();

  /** The bottom edges of the chart's three rows, in px: the labels, the message rate, and the terms. */
  const top = 14;
  const middle = 34;
  const bottom = 48;
  const gap = 2;
  const lines = (xs: readonly number[], from: number) =>
    xs.map((x) => `M${x} ${from}V${middle}`).join('');
  const milestones = $derived(milestonesOf(run));
  const bands = $derived(leaderBandsOf(run, frame));
  const labels = $derived(timelineLabelsOf(milestones, frame, run));
</script>

<svg width={frame.width} height={bottom} aria-hidden="true">
  <pattern id={hatch} width="6" height="6" patternUnits="userSpaceOnUse">
    <path d="M0 6 6 0" />
  </pattern>
  {#each historyGapRanges(run, frame) as [start, end] (start)}
    <rect x={start} y={top} width={end - start} height={bottom - top} fill="url(#{hatch})" />
  {/each}
  <path
    class="messages"
    d={messageRatePath(run, frame, middle - top)}
    transform="translate(0 {top})"
  />
  <path class="commit" d={lines(eventMarkPositions(run.events, frame, 'commit'), top)} />
  {#each bands as band (band.from)}
    {const eras = $derived(band.isMany ? band.eras.slice(0, 1) : band.eras.toReversed())}
    {const height = $derived((bottom - middle - gap) / eras.length)}
    {#each eras as era, i (era)}
      <rect
        x={band.from}
        y={middle + gap + i * height}
        width={Math.max(1, band.to - band.from - 1)}
        height={height - i}
        rx="2"
        fill={leaderBandFill(band, era)}
      />
    {/each}
  {/each}
  {#each ['room', 'warning', 'election', 'fault'] as const as tone (tone)}
    {const xs = $derived(eventMarkPositions(milestones, frame, tone))}
    <path stroke={markColours[tone]} d={lines(xs, 6)} />
    <path class="head" stroke={markColours[tone]} d={xs.map((x) => `M${x} 6h0`).join('')} />
  {/each}
</svg>
<!-- The labels are HTML, because browser translators can miss SVG text. Their keys are stable while they move. -->
<div aria-hidden="true">
  {#each bands as band, i (i)}
    {#if band.to - band.from > 56 && (band.isMany || band.eras.length === 1)}
      <p
        class="era ellipsis"
        style:translate="{band.from + 5}px {middle + gap}px"
        style:max-width="{band.to - band.from - 6}px"
      >
        <Text value={leaderBandLabel(band)} />
      </p>
    {/if}
  {/each}
  {#each labels as { moment, x, text }, i (moment)}
    <p
      class="ellipsis"
      style:translate="{x + 6}px"
      style:max-width="{(labels[i - 1]?.x ?? frame.width) - x - 8}px"
    >
      <Text value={text} />
    </p>
  {/each}
</div>

<style>
  svg {
    display: block;
    overflow: visible;
  }

  p {
    position: absolute;
    top: 0;
    left: 0;
    font-size: 11px;
    line-height: 12px;
  }

  .era {
    color: var(--on-term);
    font-weight: var(--bold);
  }

  pattern path {
    stroke: var(--line-strong);
    stroke-width: 1.2;
  }

  .messages {
    fill: var(--line-strong);
  }

  .commit {
    stroke: var(--ok);
    stroke-width: 2;
  }

  path {
    stroke-width: 1.5;
  }

  .head {
    stroke-width: 7;
    stroke-linecap: round;
  }
</style>
