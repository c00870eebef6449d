<script lang="ts">
  import type { TimeTravel } from './time-travel.svelte.ts';
  import {
    eventMarkPositions,
    historyGapRanges,
    markColours,
    xToTime,
    timeToX,
  } from './timeline-layout.ts';

  /** The whole run in one line, with the part that the slider shows. */
  interface Props {
    readonly timeTravel: TimeTravel;
    readonly from: number;
    readonly to: number;
  }
  const { timeTravel, from, to }: Props = $props();
  const hatch = $props.id();

  let width = $state(0);
  const run = $derived(timeTravel.run);
  const frame = $derived({
    from: run.moments[0]?.at ?? 0,
    to: run.end ?? run.moments.at(-1)?.at ?? 1,
    width,
  });
  const left = $derived(Math.max(0, timeToX(frame, from)));
  const right = $derived(Math.min(width, timeToX(frame, to)));

  function drag(event: PointerEvent & { currentTarget: HTMLElement }) {
    if (event.buttons === 0) return;
    const x = event.clientX - event.currentTarget.getBoundingClientRect().left;
    timeTravel.seek(xToTime(frame, Math.min(width, Math.max(0, x))));
  }
</script>

<!-- The overview needs no keyboard access, because the slider and the shortcuts also reach every moment. -->
<div
  class="whole"
  role="presentation"
  title="The whole run"
  bind:clientWidth={width}
  onpointerdown={(event) => {
    event.currentTarget.setPointerCapture(event.pointerId);
    drag(event);
  }}
  onpointermove={drag}
>
  {#if width > 0}
    <svg {width} height="12" aria-hidden="true">
      <pattern id={hatch} width="6" height="6" patternUnits="userSpaceOnUse">
        <path d="M0 6 6 0" />
      </pattern>
      <rect class="ground" y="2" {width} height="8" rx="3" />
      {#each historyGapRanges(run, frame) as [start, end] (start)}
        <rect x={start} y="2" width={end - start} height="8" fill="url(#{hatch})" />
      {/each}
      {#each ['commit', 'room', 'election', 'warning', 'fault'] as const as tone (tone)}
        <path
          stroke={markColours[tone]}
          d={eventMarkPositions(run.events, frame, tone)
            .map((x) => `M${x} 2V10`)
            .join('')}
        />
      {/each}
      <rect class="part" x={left} y="1" width={Math.max(4, right - left)} height="10" rx="3" />
    </svg>
  {/if}
</div>

<style>
  .whole {
    display: grid;
    align-items: center;
    min-width: 0;
    height: 24px;
    margin-inline: var(--s2);
    cursor: pointer;
    touch-action: pan-y;
  }

  svg {
    display: block;
    overflow: visible;
  }

  path {
    stroke-width: 1.5;
  }

  pattern path {
    stroke: var(--line-strong);
  }

  .ground {
    fill: var(--line);
  }

  .part {
    fill: var(--ink);
    fill-opacity: 0.18;
    stroke: var(--ink);
    stroke-width: 1.5;
  }
</style>
