<script lang="ts" module>
  import type { RoomHeader } from '#ui/cluster/status/room-header.ts';

  export type TimeBarHeader = Pick<RoomHeader, 'facilitator' | 'facilitatorName' | 'facilitation'>;
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from '#ui/base/kit/Icon.svelte';
  import {
    formatAgo,
    formatClockTime,
    formatDuration,
    wallClockOf,
  } from '#ui/base/kit/text/durations.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { getTimeTravel } from './time-travel-context.ts';
  import { timelineWindowEnd } from './timeline-layout.ts';
  import PlaybackControls from './PlaybackControls.svelte';
  import TimeSlider from './TimeSlider.svelte';
  import TimelineOverview from './TimelineOverview.svelte';

  /** Looks back like a video player, while the room goes on. `header`: `null` outside a room. */
  interface Props {
    readonly header: TimeBarHeader | null;
    /** Says where a simulated cluster stands. */
    readonly status?: Snippet | undefined;
  }
  const { header, status }: Props = $props();
  const current = getTimeTravel();
  const timeTravel = $derived(current());

  const past = $derived(timeTravel.picture !== null);
  // Read anew with every drawing of the room.
  const now = $derived(timeTravel.run.end ?? timeTravel.run.moments.at(-1)?.at ?? 0);
  const first = $derived(timeTravel.run.moments[0]?.at ?? 0);
  /** The live slider moves on only this often, in ms: a picture that always moves would cost a phone its battery. */
  const turnMs = $derived(header || now > 5_000 ? 5_000 : 500);
  const end = $derived(header || status ? Math.ceil((now + 1) / turnMs) * turnMs : now);
  /** The slider shows all of a young room, and the newest part of an old one. */
  const spanMs = $derived(Math.min(90_000, Math.max(header ? 15_000 : 1, end - first)));
  let shownTo = Infinity;
  const to = $derived.by(
    () =>
      (shownTo = past
        ? timelineWindowEnd(shownTo, timeTravel.position, { first, end, spanMs })
        : end),
  );
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions (after a click, Space plays, as in every player) -->
<section
  class="time-bar row wrap surface"
  class:past
  class:simulated={status}
  class:away={past && header}
  class:dark={past && header}
  aria-label="Time bar"
  onmousedown={(event) => event.target instanceof HTMLInputElement || event.preventDefault()}
>
  <PlaybackControls {timeTravel} />
  <p class="number">
    {#if status}
      {@render status()}
    {:else if !header}
      <b><Text value={formatClockTime(wallClockOf(timeTravel.run, timeTravel.position))} /></b>
      <span>
        <Text
          value="{formatDuration(timeTravel.position - first)} of {formatDuration(now - first)}"
        />
      </span>
    {:else if past}
      {@const guide =
        header.facilitation.facilitators.length > 1 ? 'A facilitator' : header.facilitatorName}
      <b><Text value={formatAgo(now - timeTravel.position)} /></b>
      <span>
        <Text value={timeTravel.isFollowing ? `${guide} shows you this` : 'the room goes on'} />
      </span>
    {:else}
      <b>Live</b> <span>drag to look back</span>
    {/if}
  </p>
  {#if past && now - first > spanMs}
    <div class="whole"><TimelineOverview {timeTravel} from={to - spanMs} {to} /></div>
  {/if}
  {#if past && header?.facilitator}
    <button type="button" aria-pressed={timeTravel.isShared} onclick={() => timeTravel.share()}>
      <Icon name="screen" /><Text
        value={timeTravel.isShared ? 'Everybody sees this' : 'Show this to everybody'}
      />
    </button>
  {/if}
  {#if past && header}
    <button
      class="live primary"
      type="button"
      aria-keyshortcuts="Escape"
      title="Esc"
      onclick={() => timeTravel.live()}
    >
      Back to live
    </button>
  {/if}
  <div class="strip">
    <TimeSlider {timeTravel} from={to - spanMs} {to} {now} />
  </div>
</section>

<style>
  section {
    gap: 0 var(--s3);
    padding: var(--s1) var(--s3);
  }

  .away {
    background: transparent;
    border-color: transparent;
  }

  p {
    line-height: 1.2;
  }

  p span {
    color: var(--ink-soft);
  }

  b {
    font-weight: var(--bold);
  }

  .whole {
    flex: 1;
    min-width: 80px;
  }

  .live {
    margin-left: auto;
  }

  .strip {
    flex: 1 0 100%;
    min-width: 0;
  }

  /* On a phone, everything to touch is in the lower half. Live, only a thin bar is there. */
  @media (--phone) {
    section {
      position: fixed;
      inset: auto calc(var(--tabs-beside, 0px) + env(safe-area-inset-right))
        calc(var(--tabs-below, 0px) + env(safe-area-inset-bottom)) 0;
      z-index: 4;
      height: var(--time-bar);
      padding: 0 var(--s2);
      border-width: 1px 0 0;
      border-radius: 0;
    }

    .past {
      align-content: space-evenly;
    }

    .away {
      background: var(--frame);
      column-gap: var(--s1);

      p,
      button {
        flex: 1 1 0;
        padding-inline: var(--s1);
        font-size: var(--t-s);
        line-height: 1.1;
      }
    }

    .strip {
      flex: 1 1 160px;
    }

    .past:not(.simulated) .strip {
      flex-basis: 100%;
    }

    p span {
      display: block;
      font-size: var(--t-s);
    }

    .whole,
    section:not(.past) p span,
    .simulated p,
    .simulated :global(.scale) {
      display: none;
    }
  }
</style>
