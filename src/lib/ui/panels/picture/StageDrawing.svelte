<script lang="ts">
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { ringMarksOf } from '#ui/cluster/stage/legend/legend-filter.ts';
  import LegendMarks from '#ui/cluster/stage/legend/LegendMarks.svelte';
  import LegendMessages from '#ui/cluster/stage/legend/LegendMessages.svelte';
  import LegendNodes from '#ui/cluster/stage/legend/LegendNodes.svelte';
  import LogStrip from '#ui/cluster/stage/log/LogStrip.svelte';
  import Ring from '#ui/cluster/stage/ring/Ring.svelte';
  import type { ShownMoment } from '#ui/cluster/time/stage-history.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';

  /** The ring and the log strip for a file, beside the lines of the legend that they need. */
  const { picture: whole }: { readonly picture: ShownMoment } = $props();
  const timeTravel = getTimeTravel();
  /** A picture also holds messages that have just arrived, or will soon leave. The legend must not list them. */
  const picture = $derived.by(() => {
    const { position } = timeTravel();
    const flights = whole.flights.filter(
      ({ startedAt, durationMs }) => startedAt <= position && position < startedAt + durationMs,
    );
    return { ...whole, flights };
  });
  const room = getRoomProtocol();
  const only = $derived(ringMarksOf(picture, room.screen.terms));
</script>

<div class="stage">
  <div class="place">
    <div><Ring {picture} /></div>
  </div>
  <div class="legend">
    <LegendNodes {only} />
    <LegendMarks {only} />
    <LegendMessages {only} />
  </div>
</div>
<div class="strip row"><LogStrip {picture} isSubjective={picture.isSubjective} /></div>

<style>
  .stage {
    display: grid;
    grid-template-columns: minmax(0, 1fr) calc(250 * var(--unit));
    gap: var(--s4);
    min-height: calc(400 * var(--unit));
  }

  /* A phone's strip is lower, but a file is the same on every device. */
  .strip > :global(section) {
    --card-height: 44px;

    height: 64px;
  }

  .place {
    position: relative;

    > div {
      position: absolute;
      inset: 0;
    }
  }

  .legend {
    --t-s: calc(12 * var(--unit));

    align-self: center;
    color: var(--ink-soft);

    :global(li) {
      min-height: 28px;
      margin-bottom: 2px;
    }

    :global(li:not(:has(.crown)) > .sign) {
      padding-top: var(--s1);
    }
  }
</style>
