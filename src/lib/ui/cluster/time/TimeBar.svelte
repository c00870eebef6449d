<script lang="ts" module>
  import type { RoomHeader } from '#ui/cluster/status/header.ts';

  export type TimeHeader = Pick<RoomHeader, 'facilitator' | 'facilitatorName' | 'facilitation'>;
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from '#ui/base/kit/Icon.svelte';
  import { ago, clock, duration, wallClockOf } from '#ui/base/kit/words/durations.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { getLookBack } from './context.ts';
  import { pageEnd } from './strip.ts';
  import TimeControls from './TimeControls.svelte';
  import TimeStrip from './TimeStrip.svelte';
  import TimeWhole from './TimeWhole.svelte';

  /** Looks back like a video player, while the room goes on. `header`: `null` outside a room. */
  interface Props {
    readonly header: TimeHeader | null;
    /** Says where a simulated cluster stands. */
    readonly status?: Snippet | undefined;
  }
  const { header, status }: Props = $props();
  const current = getLookBack();
  const lookBack = $derived(current());

  const past = $derived(lookBack.picture !== null);
  // Read anew with every drawing of the room.
  const now = $derived(lookBack.run.end ?? lookBack.run.moments.at(-1)?.at ?? 0);
  const first = $derived(lookBack.run.moments[0]?.at ?? 0);
  /** The live slider moves on only this often, in ms: a picture that always moves would cost a phone its battery. */
  const turnMs = $derived(header || now > 5_000 ? 5_000 : 500);
  const end = $derived(header || status ? Math.ceil((now + 1) / turnMs) * turnMs : now);
  /** The slider shows all of a young room, and the newest part of an old one. */
  const spanMs = $derived(Math.min(90_000, Math.max(header ? 15_000 : 1, end - first)));
  let shownTo = Infinity;
  const to = $derived.by(
    () => (shownTo = past ? pageEnd(shownTo, lookBack.position, { first, end, spanMs }) : end),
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
  <TimeControls {lookBack} />
  <p class="number">
    {#if status}
      {@render status()}
    {:else if !header}
      <b><Text value={clock(wallClockOf(lookBack.run, lookBack.position))} /></b>
      <span><Text value="{duration(lookBack.position - first)} of {duration(now - first)}" /></span>
    {:else if past}
      {@const guide =
        header.facilitation.facilitators.length > 1 ? 'A facilitator' : header.facilitatorName}
      <b><Text value={ago(now - lookBack.position)} /></b>
      <span>
        <Text value={lookBack.isFollowing ? `${guide} shows you this` : 'the room goes on'} />
      </span>
    {:else}
      <b>Live</b> <span>drag to look back</span>
    {/if}
  </p>
  {#if past && now - first > spanMs}
    <div class="whole"><TimeWhole {lookBack} from={to - spanMs} {to} /></div>
  {/if}
  {#if past && header?.facilitator}
    <button type="button" aria-pressed={lookBack.isShared} onclick={() => lookBack.share()}>
      <Icon name="screen" /><Text
        value={lookBack.isShared ? 'Everybody sees this' : 'Show this to everybody'}
      />
    </button>
  {/if}
  {#if past && header}
    <button
      class="live primary"
      type="button"
      aria-keyshortcuts="Escape"
      title="Esc"
      onclick={() => lookBack.live()}
    >
      Back to live
    </button>
  {/if}
  <div class="strip">
    <TimeStrip {lookBack} from={to - spanMs} {to} {now} />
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
