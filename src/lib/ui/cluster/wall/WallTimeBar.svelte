<script lang="ts">
  import { formatAgo } from '#ui/base/kit/text/durations.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import type { HistoryMoment } from '#ui/cluster/time/stage-history.ts';
  import PlayButton from '#ui/cluster/time/PlayButton.svelte';
  import TimeShortcuts from '#ui/cluster/time/TimeShortcuts.svelte';
  import { wallTimelineMarksOf } from './lies-and-marks.ts';

  /** The time bar of a wall: one line with a few marks. It reaches back no further than `moments`. */
  interface Props {
    readonly moments: readonly HistoryMoment[];
    readonly isFacilitator: boolean;
  }
  const { moments, isFacilitator }: Props = $props();

  const spanMsMin = 15_000;
  const spanMsMax = 180_000;
  /** The width of a letter, in em. */
  const letterWidth = 0.62;

  const current = getTimeTravel();
  const timeTravel = $derived(current());
  const isPast = $derived(timeTravel.picture !== null);
  const now = $derived(Math.ceil(moments.at(-1)?.at ?? 0));
  const from = $derived(Math.floor(Math.max(moments[0]?.at ?? now, now - spanMsMax)));
  const spanMs = $derived(Math.max(spanMsMin, now - from));
  let width = $state(0);
  let height = $state(0);
  /** The marks on the line, newest first. A mark gets a label only if that does not overlap the next label. */
  const marks = $derived.by(() => {
    const lineWidth = (2 * width) / height;
    let free = 1;
    const shown = wallTimelineMarksOf(moments).filter(({ at }) => at >= from);
    return shown.toReversed().map(({ at, text }) => {
      const share = (at - from) / spanMs;
      const size = ((text.length + 1) * letterWidth) / lineWidth;
      const left = Math.min(share, 1 - size);
      const hasRoom = left >= 0 && left + size <= free;
      if (hasRoom) free = left;
      return { at, share, left, text: hasRoom ? text : '' };
    });
  });

  function seek(to: number) {
    if (to < now) timeTravel.seek(to);
    else timeTravel.live();
  }
</script>

<TimeShortcuts {timeTravel} />

<section class="row" aria-label="Time bar">
  <PlayButton {timeTravel} isBrief />
  <div class="line" bind:clientWidth={width} bind:clientHeight={height}>
    <input
      type="range"
      aria-label="Time"
      aria-valuetext={isPast ? formatAgo(now - timeTravel.position) : 'live'}
      min={from}
      max={from + spanMs}
      value={isPast ? timeTravel.position : now}
      oninput={({ currentTarget }) => seek(currentTarget.valueAsNumber)}
      onpointerup={({ currentTarget }) => currentTarget.blur()}
    />
    {#each marks as { at, share, left, text } (at)}
      <i style:left="{100 * share}%"></i>
      {#if text}
        <span class="soft" style:left="{100 * left}%"><Text value={text} /></span>
      {/if}
    {/each}
  </div>
  {#if isPast}
    <b class="number"><Text value={formatAgo(now - timeTravel.position)} /></b>
    {#if isFacilitator}
      <button type="button" aria-pressed={timeTravel.isShared} onclick={() => timeTravel.share()}>
        <Text value={timeTravel.isShared ? 'Everybody sees this' : 'Show this to everybody'} />
      </button>
    {/if}
    <button class="primary" type="button" onclick={() => timeTravel.live()}>Back to live</button>
  {:else}
    <b>Live</b>
  {/if}
</section>

<style>
  section {
    gap: 0.6em;
    white-space: nowrap;
  }

  section :global(svg) {
    width: 1.2em;
    height: 1.2em;
  }

  .line {
    position: relative;
    flex: 1;
    height: 2em;
  }

  .line > * {
    position: absolute;
  }

  input {
    width: 100%;
    height: 0.8em;
    min-height: 0;
    margin: 0;
    accent-color: var(--ink-soft);
  }

  i {
    width: 0.2em;
    height: 0.9em;
    background: var(--ink);
    pointer-events: none;
  }

  span {
    bottom: 0;
    line-height: 1.1;
  }
</style>
