<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import ErrorBoundary from '#ui/base/kit/layout/ErrorBoundary.svelte';
  import LogStrip from '#ui/cluster/stage/log/LogStrip.svelte';
  import LookBackButton from './LookBackButton.svelte';
  import PlayButton from './PlayButton.svelte';
  import TimeBar from './TimeBar.svelte';
  import TimelineButton from './TimelineButton.svelte';
  import TimeShortcuts from './TimeShortcuts.svelte';
  import { getTimeTravel } from './time-travel-context.ts';

  /**
   * The row below the ring: the log strip, *What happened* and *Look back*, or the time bar in the strip's place. The bar may be higher
   * than the strip. A saved run has both. On a phone that is held upright, the screen puts both buttons into
   * its last row, so this row has none.
   */
  type Props = ComponentProps<typeof LogStrip> & ComponentProps<typeof TimeBar>;
  const { picture, isSubjective, ...bar }: Props = $props();
  const current = getTimeTravel();
  const timeTravel = $derived(current());
  const { isBarOpen, isSaved } = $derived(timeTravel);
  const isAway = $derived(isBarOpen && timeTravel.isOpen);
</script>

<TimeShortcuts {timeTravel} />

<div class={['time-row row', { saved: isSaved, away: isAway, dark: isAway }]}>
  {#if !isBarOpen || isSaved}
    <div class="strip row">
      <ErrorBoundary><LogStrip {picture} {isSubjective} /></ErrorBoundary>
    </div>
  {/if}
  {#if isBarOpen}
    <div class="bar"><TimeBar {...bar} /></div>
  {:else if !timeTravel.isOpen}
    <PlayButton {timeTravel} />
  {/if}
  <div class="way row"><TimelineButton /><LookBackButton /></div>
</div>

<style>
  .time-row {
    flex: none;
    padding-inline: var(--s4) var(--s2);
    border-top: 1px solid var(--line);
    border-end-start-radius: inherit;
    border-end-end-radius: inherit;
  }

  /* The past gets a different background, so that nobody mistakes it for the live room. */
  .away {
    background: var(--surface);
  }

  .strip,
  .bar {
    flex: 1 1 0;
    min-width: 0;
  }

  .way {
    gap: 0;
  }

  .saved {
    flex-wrap: wrap;
    row-gap: 0;
  }

  .saved .strip {
    flex-basis: 100%;
  }

  @media (--phone) {
    .time-row {
      padding-inline: var(--s2);
    }
  }

  @media (--phone-upright) {
    .way {
      display: none;
    }
  }

  @media (--phone-sideways) {
    .way :global(button) {
      flex-direction: column;
      gap: 0;
      padding: 0 var(--s1);
      font-size: var(--t-xs);
      line-height: 1.15;
    }

    /* The screen is too short for both the strip and the time bar. The inspector still shows the log. */
    .saved .strip {
      display: none;
    }
  }
</style>
