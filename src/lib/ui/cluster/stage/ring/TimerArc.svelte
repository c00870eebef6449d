<script lang="ts">
  import type { StageClock } from '#ui/cluster/time/stage-clock.ts';
  import { animateTimerArc, type TimeSpan } from './animations.ts';

  /** Draws an election timer as a shrinking arc, centred on its parent. `--halo` sets its radius, `--timer` its colour. */
  const { timer, clock }: { readonly timer: TimeSpan; readonly clock: StageClock } = $props();
  // Derive primitive values, so that the animation restarts only when the timer does.
  const { startedAt, durationMs } = $derived(timer);
</script>

<svg viewBox="-24 -24 48 48" aria-hidden="true">
  <circle
    class="timer"
    r="22.6"
    pathLength="1"
    transform="rotate(-90)"
    {@attach animateTimerArc({ startedAt, durationMs }, clock)}
  />
</svg>

<style>
  svg {
    position: absolute;
    top: calc(50% - var(--halo));
    left: calc(50% - var(--halo));
    width: calc(2 * var(--halo));
    height: calc(2 * var(--halo));
    overflow: visible;
  }

  .timer {
    fill: none;
    stroke: var(--timer, var(--line-strong));
    stroke-width: var(--timer-width, 1.7);
    stroke-dasharray: 1 1;
  }
</style>
