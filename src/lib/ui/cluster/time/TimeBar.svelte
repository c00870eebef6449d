<script lang="ts" module>
  import type { RoomHeader } from '#ui/cluster/status/room-header.ts';

  export type TimeBarHeader = Pick<RoomHeader, 'facilitator' | 'facilitatorName' | 'facilitation'>;
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import {
    formatAgo,
    formatClockTime,
    formatDuration,
    wallClockOf,
  } from '#ui/base/kit/text/durations.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { getTimeTravel } from './time-travel-context.ts';
  import PlaybackControls from './PlaybackControls.svelte';
  import TimeSlider from './TimeSlider.svelte';

  /** Lets the user view the past, as in a video player, while the room runs on. `header` is `null` outside a room. */
  interface Props {
    readonly header: TimeBarHeader | null;
    /** Renders the status of a simulated cluster. */
    readonly status?: Snippet | undefined;
    /** Whether the screen has received only a sample of the messages, as in a large cluster. */
    readonly isCoarse?: boolean | undefined;
    /** Whether the tab's chronicle has moments from before this page was loaded. */
    readonly hasEarlier?: boolean | undefined;
  }
  const { header, status, isCoarse = false, hasEarlier = false }: Props = $props();
  const current = getTimeTravel();
  const timeTravel = $derived(current());

  const past = $derived(timeTravel.picture !== null);
  // The time of the newest moment. It is updated whenever the room is drawn.
  const now = $derived(timeTravel.run.end ?? timeTravel.run.moments.at(-1)?.at ?? 0);
  const first = $derived(timeTravel.run.moments[0]?.at ?? 0);
  /** The live slider advances in steps of this many ms, because continuous movement would drain a phone's battery. */
  const turnMs = $derived(header || now > 5_000 ? 5_000 : 500);
  const end = $derived(header || status ? Math.ceil((now + 1) / turnMs) * turnMs : now);
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions (after a click, Space plays, as in every player) -->
<section
  class="row wrap"
  aria-label="Time bar"
  onmousedown={(event) => event.target instanceof HTMLInputElement || event.preventDefault()}
>
  <PlaybackControls {timeTravel} />
  <p class={['number', { 'has-note': isCoarse || hasEarlier }]}>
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
      {const guide = $derived(
        header.facilitation.facilitators.length > 1 ? 'A facilitator' : header.facilitatorName,
      )}
      <b><Text value={formatAgo(now - timeTravel.position)} /></b>
      <span>
        <Text value={timeTravel.isFollowing ? `${guide} shows you this` : 'the room goes on'} />
      </span>
    {:else}
      <b>Live</b> <span>drag to look back</span>
    {/if}
    {#if isCoarse}<span class="remark">A large room: you see only some messages.</span>{/if}
    {#if hasEarlier}
      <span class="remark">
        Moments before the reload are in the saved run: see Room, Recording.
      </span>
    {/if}
  </p>
  {#if past && header?.facilitator}
    <button type="button" aria-pressed={timeTravel.isShared} onclick={() => timeTravel.share()}>
      <Icon name="screen" size={16} /><Text
        value={timeTravel.isShared ? 'Everybody sees this' : 'Show this to everybody'}
      />
    </button>
  {/if}
  <div class="sliders">
    <TimeSlider {timeTravel} from={first} to={Math.max(end, first + 1)} {now} />
  </div>
</section>

<style>
  section {
    gap: 0 var(--s3);
    padding-block: 2px;
  }

  p {
    flex: 1 1 9em;
    min-width: 0;
    font-size: var(--t-s);
    line-height: 1.2;
  }

  p > :global(*) {
    display: block;
  }

  p span {
    color: var(--ink-soft);
  }

  p > .remark {
    display: block;
  }

  .has-note {
    flex-basis: 17em;
  }

  button {
    --touch: 32px;

    gap: 6px;
    padding-inline: var(--s2);
    font-size: var(--t-s);
  }

  .sliders {
    flex: 100 1 20rem;
    min-width: 0;
  }

  /* On a phone in portrait mode, use three rows: the time, the slider, and the buttons nearest to the thumb. */
  @media (--phone-upright) {
    section > :global(.controls) {
      flex: 1 0 100%;
      order: 1;
    }

    p > :global(*) {
      display: inline;
    }
  }

  /* On a phone in landscape mode, use a single row. The keys and the slider still reach every moment. */
  @media (--phone-sideways) {
    section {
      --touch: 34px;

      flex-wrap: nowrap;
      column-gap: var(--s1);
      padding-block: 0;
    }

    section > :global(.controls) {
      flex: none;
    }

    p,
    .has-note {
      flex: 0 0 9em;
      font-size: 11px;
      line-height: 1.1;
    }

    p:not(.has-note),
    p > :global(:not(.remark)),
    .sliders :global(.scale) {
      display: none;
    }

    button {
      flex: 0 0 6.5em;
      padding: 0;
      font-size: 11px;
      line-height: 1.1;
    }

    button :global(svg) {
      display: none;
    }
  }
</style>
