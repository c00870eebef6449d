<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { disputedEntryOf } from '#ui/cluster/headline/dispute.ts';
  import type { HeadlinePicture } from '#ui/cluster/headline/situation.ts';
  import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import { dotsMax, stripLogsOf } from './log-strip.ts';
  import StripCard from './StripCard.svelte';

  /** A strip with as many of the newest log entries as fit its parent's width. Its height never changes. */
  interface Props {
    readonly picture: HeadlinePicture;
    /** Whether the picture shows only what one simulated replica can know. */
    readonly isSubjective?: boolean | undefined;
  }
  const { picture, isSubjective = false }: Props = $props();
  const timeTravel = getTimeTravel();

  /** Widths in px, including gaps. Titles are beside their cards only if the strip is at least `besideMin` wide. */
  const cardWidth = 164;
  const narrowCardWidth = 136;
  const titleWidth = 116;
  const besideMin = 720;

  let width = $state(0);
  const isNarrow = $derived(width < besideMin);
  const ui = $derived(protocolUiOf(picture.header.protocol));
  const disputed = $derived(
    disputedEntryOf({ picture, history: isSubjective ? null : timeTravel().history }),
  );
  const logs = $derived(
    stripLogsOf({ ...picture.header, seats: picture.seats, disputed }, ui, (count) => {
      const each = width / count;
      const cards = isNarrow ? each / narrowCardWidth : (each - titleWidth) / cardWidth;
      return Math.max(1, Math.floor(cards));
    }),
  );
  const emptyText = $derived.by(() => {
    if (picture.seats.some((seat) => seat.isUnrecorded)) return 'The logs were not recorded.';
    return ui.instances ? ui.terms.emptyLogText : 'No command yet.';
  });
</script>

<section
  class={{ narrow: isNarrow, divided: logs.length > 1 }}
  aria-label="Log strip"
  bind:clientWidth={width}
>
  {#each logs as { title, isOutdated, cards }, i (i)}
    <div class={['log', { outdated: isOutdated }]}>
      <div class="title">
        <h2 class="ellipsis"><Text value={title} /></h2>
        {#if isOutdated}
          <p class="soft">No news.</p>
        {:else if i === 0 && !isNarrow && picture.seats.length <= dotsMax}
          <p class="soft">
            <Text value={ui.instances ? 'A dot is a replica.' : 'A dot is a copy.'} />
          </p>
        {/if}
      </div>
      {#if cards.length > 0}
        <ol>
          {#each cards as card, j (j)}<StripCard {card} seats={picture.seats} />{/each}
        </ol>
      {:else}
        <p class="empty small soft"><Text value={emptyText} /></p>
      {/if}
    </div>
  {/each}
</section>

<style>
  section {
    --card-height: 44px;

    display: flex;
    flex: 1 1 0;
    gap: var(--s4);
    min-width: 0;
    height: 64px;
  }

  .log {
    position: relative;
    display: flex;
    flex: 1 1 0;
    gap: 0 var(--s2);
    align-items: center;
    min-width: 0;
  }

  .outdated ol {
    filter: grayscale(1);
  }

  .title {
    flex: none;
    width: 108px;
    font-size: var(--t-xs);
    white-space: nowrap;
  }

  h2 {
    font-size: var(--t-s);
  }

  ol {
    display: flex;
    flex: 1;
    gap: 6px;
    min-width: 0;
  }

  .narrow {
    gap: var(--s2);
  }

  .narrow:not(.divided) .title {
    position: absolute;
    width: 1px;
    overflow: hidden;
    clip-path: inset(50%);
  }

  .narrow.divided .log {
    display: grid;
    grid-template: auto var(--card-height) / minmax(0, 1fr);
    align-content: center;

    .title {
      display: flex;
      gap: var(--s1);
      width: auto;
    }

    :is(h2, .title p) {
      font-size: 11px;
    }
  }

  @media (--phone) {
    section {
      --card-height: 38px;

      height: 56px;
    }
  }

  @media (--phone-sideways) {
    section {
      --card-height: 32px;

      height: 46px;
    }
  }
</style>
