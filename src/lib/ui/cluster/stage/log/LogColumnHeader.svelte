<script lang="ts">
  import { type SeatView, isLeading } from '#runtime/cluster/seat-view.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import { replicaConditionLabels } from '#ui/cluster/model/seat-text.ts';
  import { formatDuration } from '#ui/base/kit/text/durations.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** The header of one replica's log: its name, and a note if it is down, silent, late or far behind. */
  interface Props {
    readonly seat: SeatView;
    /** The index of the table's first row. */
    readonly first: number;
    readonly isUpright: boolean;
  }
  const { seat, first, isUpright }: Props = $props();
  const { condition, stale, slow, summary, heardLaterMs } = $derived(seat);
  const isOut = $derived(
    ['wiped', 'removed'].includes(condition) ||
      (!stale && ['crashed', 'paused'].includes(condition)),
  );
</script>

<span class={['owner', { upright: isUpright }]}>
  <span class="who">
    {#if isLeading(seat)}<Icon name="crown" size="1.1em" />{/if}
    <span class={['name ellipsis', { mine: seat.mine }]} translate="no">{seat.name}</span>
  </span>
  {#if heardLaterMs > 0}
    <span class="note">
      <Icon name="clock" size={11} />
      <Text value="{formatDuration(heardLaterMs)} later" />
    </span>
  {:else if isOut}
    <b class="note tone-unknown"><Text value={replicaConditionLabels[condition]} /></b>
  {:else if seat.isUnrecorded}
    <span class="note">not recorded</span>
  {:else if stale}
    <span class="note"><Text value={slow ? 'slow' : 'no news'} /></span>
  {:else if summary && summary.lastIndex < first - 1}
    <span class="note"><Text value="at {summary.lastIndex}" /></span>
  {/if}
</span>

<style>
  .owner {
    display: flex;
    /* Notes go above the name, so that all names are aligned. */
    flex-direction: column-reverse;
    line-height: 1.3;
  }

  .who {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    column-gap: 2px;
  }

  .name:not(.mine) {
    margin-inline-end: 3px;
  }

  .mine {
    padding-inline: 4px;
    color: var(--surface);
    background: var(--ink);
    border-radius: 8px;
  }

  .note {
    font-size: max(10px, 0.6em);
    font-weight: var(--regular);
    letter-spacing: -0.03em;
    overflow-wrap: normal;
  }

  span.note {
    color: var(--ink-soft);
  }

  .upright {
    flex-direction: row;
    align-items: center;
    max-height: 7em;
    margin: 0 auto;
    line-height: 1.1;
    white-space: nowrap;
    writing-mode: vertical-rl;
    rotate: 180deg;
  }

  .upright .who {
    flex-wrap: nowrap;
    min-height: 0;
  }

  .upright :global(svg) {
    rotate: 180deg;
  }
</style>
