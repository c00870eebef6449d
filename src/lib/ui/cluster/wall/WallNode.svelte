<script lang="ts">
  import { isReplicaDown, isLeading, type SeatView } from '#ui/cluster/model/seat-view.ts';
  import { animateTimerArc } from '#ui/cluster/stage/ring/animations.ts';
  import type { StageClock } from '#ui/cluster/time/stage-clock.ts';

  /** One seat on a wall, drawn around the origin. */
  interface Props {
    readonly seat: SeatView;
    /** In px. */
    readonly radius: number;
    readonly fill: string;
    /** Its term or its initials; empty for none. */
    readonly text: string;
    readonly clock: StageClock;
  }
  const { seat, radius, fill, text, clock }: Props = $props();
  const isDown = $derived(isReplicaDown(seat));
  const isStill = $derived(isDown || seat.stale || seat.condition === 'paused');
  const sign = $derived.by(() => {
    if (isDown) return 'M-4-4 4 4M4-4-4 4';
    if (seat.condition === 'paused') return 'M-2-4V4M2-4V4';
    return seat.liar ? 'M-5-2H5M-5 2H5M2.5-5.5-2.5 5.5' : '';
  });
  // Primitive values, so that the animation restarts only when the timer does.
  const timerAt = $derived(seat.timer?.setAt ?? null);
  const timerTicks = $derived(seat.timer?.ticks ?? 0);
</script>

<g
  transform="scale({radius / 12})"
  class:still={isStill}
  class:liar={seat.liar && !isStill}
  class:candidate={seat.summary?.role === 'candidate'}
>
  {#if timerAt !== null}
    <circle
      class="timer"
      r="11.6"
      pathLength="1"
      transform="rotate(-90)"
      {@attach animateTimerArc({ startedAt: timerAt, durationMs: timerTicks }, clock)}
    />
  {/if}
  <circle class="body" r="10" {fill} />
  {#if sign}<path class="sign" d={sign} />{/if}
</g>
{#if isLeading(seat)}
  <path
    class="crown"
    style:transform="translateY(calc({-radius}px - 0.2em)) scale({Math.min(1.5, radius / 22)})"
    d="M-11 6H11V3L12-7 7-3 3-10H-3L-7-3-12-7-11 3Z"
  />
{/if}
{#if !sign}
  <text translate="no" style:font-size="max(1em, {text.length > 2 ? 0 : 0.8 * radius}px)">
    {text}
  </text>
{/if}

<style>
  .body {
    stroke: var(--ink);
    stroke-width: 0.6;
    transition: fill 200ms;
  }

  .candidate .body {
    stroke-width: 1;
    stroke-dasharray: 2 1.2;
  }

  .still .body {
    fill: var(--sunken);
    stroke: var(--line-strong);
    stroke-dasharray: 1.2 1.6;
  }

  .liar .body {
    fill: var(--fail-wash);
    stroke: var(--fail);
    stroke-width: 1.2;
  }

  .timer,
  .sign {
    fill: none;
    stroke: var(--ink-soft);
  }

  .timer {
    stroke-dasharray: 1 1;
  }

  .sign {
    stroke-width: 1.5;
    stroke-linecap: round;
  }

  .liar .sign {
    stroke: var(--fail);
  }

  .crown {
    fill: var(--ink);
  }

  text {
    fill: var(--on-term);
    font-weight: var(--bold);
    text-anchor: middle;
    dominant-baseline: central;
  }

  .still ~ text {
    fill: var(--ink);
  }
</style>
