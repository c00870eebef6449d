<script lang="ts">
  import type { TimeTravel } from './time-travel.svelte.ts';
  import { formatAgo, formatClockTime, wallClockOf } from '#ui/base/kit/text/durations.ts';
  import { withoutRuleIds } from '#ui/base/kit/text/rule-ids.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { EventLogLine } from '#ui/cluster/model/events/event-log.ts';
  import { timeToX, xToTime } from './time-scale.ts';

  /** The slider of the time bar. On hover, a tooltip shows the time and the nearest event. */
  interface Props {
    readonly timeTravel: TimeTravel;
    readonly from: number;
    readonly to: number;
    readonly now: number;
  }
  const { timeTravel, from, to, now }: Props = $props();

  /** The pointer snaps to an event within this distance, in px. */
  const reach = 5;
  /** A moment less than this many ms ago counts as live. */
  const freshMs = 500;

  let width = $state(0);
  /** Where the pointer is, in px. */
  let pointed = $state<number | null>(null);
  const frame = $derived({ from, to, width });
  const run = $derived(timeTravel.run);
  const past = $derived(timeTravel.picture !== null);
  const at = $derived(past ? timeTravel.position : now);
  const near = $derived(pointed === null ? null : nearestEventAt(pointed));
  /** Formats a moment of the run as a time of day. */
  const dated = (moment: number) => formatClockTime(wallClockOf(run, moment));

  function nearestEventAt(x: number): EventLogLine | undefined {
    const away = ({ moment }: EventLogLine): number => Math.abs(timeToX(frame, moment) - x);
    return run.events.filter((line) => away(line) <= reach).sort((a, b) => away(a) - away(b))[0];
  }

  function drag(event: PointerEvent & { currentTarget: HTMLElement }) {
    const { left } = event.currentTarget.getBoundingClientRect();
    const x = Math.min(width, Math.max(0, event.clientX - left));
    pointed = x;
    if (event.buttons === 0) return;
    const moment = nearestEventAt(x)?.moment ?? xToTime(frame, x);
    if (past || !isLive(moment)) timeTravel.seek(moment);
  }

  const isLive = (moment: number) => timeTravel.isOpen && moment >= now - freshMs;

  /** Go live only on release. Going live closes the time bar, which must not vanish during a drag. */
  function release() {
    if (past && isLive(timeTravel.position)) timeTravel.live();
  }
</script>

<div
  class="strip"
  role="slider"
  tabindex="0"
  aria-label="Time"
  aria-valuemin={0}
  aria-valuemax={Math.round((now - (run.moments[0]?.at ?? now)) / 1_000)}
  aria-valuenow={Math.round((now - at) / 1_000)}
  aria-valuetext={
    !past ? 'live' : timeTravel.isOpen ? `${formatAgo(now - at)}, ${dated(at)}` : dated(at)
  }
  bind:clientWidth={width}
  onpointerdown={(event) => {
    event.currentTarget.setPointerCapture(event.pointerId);
    drag(event);
  }}
  onpointermove={drag}
  onpointerup={release}
  onpointerleave={() => (pointed = null)}
>
  <p class="scale number">
    {#if timeTravel.isOpen}
      <span><Text value={formatAgo(now - from)} /></span>
      <span><Text value={to > now ? '' : now - to < 1_000 ? 'now' : formatAgo(now - to)} /></span>
    {:else}
      <span><Text value={dated(from)} /></span>
      <span><Text value={dated(to)} /></span>
    {/if}
  </p>
  <i class="playhead" style:translate="{past ? timeToX(frame, at) : width}px"></i>
  {#if pointed !== null}
    <p class={['tip small', { left: pointed > width / 2 }]} style:translate="{pointed}px">
      <span>
        <b class="number"><Text value={dated(near?.moment ?? xToTime(frame, pointed))} /></b>
        <Text value={withoutRuleIds(near?.text ?? '')} />
      </span>
    </p>
  {/if}
</div>

<style>
  .strip {
    position: relative;
    min-width: 0;
    margin-inline: var(--s2);
    padding-top: 30px;
    background: linear-gradient(var(--line-strong) 0 0) 0 16px / 100% 4px no-repeat;
    cursor: ew-resize;
    touch-action: pan-y;
    user-select: none;
  }

  .scale {
    display: flex;
    justify-content: space-between;
    color: var(--ink-soft);
    font-size: 11px;
    line-height: 15px;
  }

  .playhead {
    position: absolute;
    inset: 10px auto auto -8px;
    width: 16px;
    height: 16px;
    background: var(--ink);
    border-radius: 50%;
  }

  .tip {
    position: absolute;
    bottom: 100%;
    left: 0;
    z-index: 4;
    width: 0;
    pointer-events: none;
  }

  .tip span {
    position: absolute;
    bottom: 2px;
    left: -12px;
    width: max-content;
    max-width: min(320px, 60vw);
    padding: var(--s1) var(--s2);
    color: var(--ink);
    background: var(--raised);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
    box-shadow: var(--lift);
  }

  .tip.left span {
    right: -12px;
    left: auto;
  }
</style>
