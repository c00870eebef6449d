<script lang="ts">
  import { browserPagePlatform } from '#runtime/platform/browser.ts';
  import { randomGroups, randomBelowOf } from '#runtime/room/epoch/random-groups.ts';
  import type { GroupMember } from '#runtime/room/epoch/group-split.ts';
  import {
    type RoomSplitView,
    describeGroupSizes,
    groupSizesFor,
    describeGroupTolerance,
  } from './room-split-view.ts';
  import GroupDrawResult from './GroupDrawResult.svelte';
  import Icon from '#ui/base/kit/Icon.svelte';
  import Sheet from '#ui/base/kit/Sheet.svelte';
  import { formatShortList } from '#ui/base/kit/text/names.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** Draws random groups of a chosen size, draws again on request, and sends everybody to their group. */
  interface Props {
    readonly split: RoomSplitView;
    readonly onSplit: (groups: readonly (readonly GroupMember[])[]) => void;
    readonly onClose: () => void;
  }
  const { split, onSplit, onClose }: Props = $props();
  /** Four replicas tolerate one liar. */
  const usualLeast = 4;

  const sizes = $derived(groupSizesFor(split.drawable.length));
  const first = () => (sizes.includes(usualLeast) ? usualLeast : (sizes.at(-1) ?? 2));
  let least = $state(first());
  let draw = $state.raw(newDraw());
  let draws = $state(1);

  function newDraw(): GroupMember[][] {
    return randomGroups(split.drawable, least, randomBelowOf(browserPagePlatform));
  }

  function choose(size: number) {
    least = size;
    again();
  }

  function again() {
    draw = newDraw();
    draws++;
  }

  const drawnSizes = $derived(draw.map(({ length }) => length));
  const inDraw = $derived(new Set(draw.flat().map(({ id }) => id)));
  const came = $derived(split.drawable.filter(({ id }) => !inDraw.has(id)));
  const here = $derived(new Set(split.drawable.map(({ id }) => id)));
  const went = $derived(draw.flat().filter(({ id }) => !here.has(id)));
  const names = (all: readonly GroupMember[]) => formatShortList(all.map(({ name }) => name));
</script>

<Sheet title="Split into groups" wide {onClose}>
  <p class="soft small">
    <Text
      value="Every group gets its own room, and everybody moves there automatically. You stay here.
      You can watch each group and call everybody back to this room.
      {split.undrawn.length > 0
        ? `Not in the draw (no seat, or no link): ${formatShortList(split.undrawn)}.`
        : ''}"
    />
  </p>

  <fieldset class="stack">
    <legend>Smallest group size</legend>
    <div class="sizes wrap">
      {#each sizes as size (size)}
        <label class="checkable" class:chosen={size === least}>
          <input
            type="radio"
            name="least"
            value={size}
            checked={size === least}
            onchange={() => choose(size)}
          /><Text value={size} />
        </label>
      {/each}
    </div>
    <p class="number" role="status">
      <strong><Text value="{describeGroupSizes(drawnSizes)}." /></strong>
      <Text value={describeGroupTolerance(Math.min(...drawnSizes))} />
    </p>
  </fieldset>

  {#key draws}<GroupDrawResult groups={draw} />{/key}

  {#if came.length > 0 || went.length > 0}
    <p class="note" role="status">
      <Text
        value="{came.length > 0
          ? `${names(came)} came after this draw. Draw again to put them in a group.`
          : ''}
        {went.length > 0
          ? `${names(went)} left after this draw. They find their group when they come back.`
          : ''}"
      />
    </p>
  {/if}
  {#if split.disabledBecause !== null}
    <p class="note" id="split-note" role="status"><Text value={split.disabledBecause} /></p>
  {/if}

  <div class="do wrap">
    <button type="button" onclick={again}><Icon name="epoch" />Draw again</button>
    <button
      class="primary"
      type="button"
      disabled={split.disabledBecause !== null}
      aria-describedby={split.disabledBecause === null ? undefined : 'split-note'}
      onclick={() => onSplit(draw)}
    >
      Send everybody to their groups
    </button>
  </div>
</Sheet>

<style>
  .sizes {
    margin-bottom: var(--s2);
  }

  .sizes label {
    padding: 0 var(--s4) 0 var(--s3);
    color: var(--ink);
    font-size: var(--t-l);
    font-weight: var(--semibold);
    border: 1px solid var(--line);
    border-radius: var(--radius);
  }

  .sizes .chosen {
    border-color: var(--ink);
    background: var(--raised);
  }

  .note {
    padding: var(--s2) var(--s3);
    background: var(--unknown-wash);
    border: 1px solid var(--unknown);
    border-radius: var(--radius);
    font-size: var(--t-s);
  }

  .do {
    position: sticky;
    bottom: 0;
    padding: var(--s3) 0;
    background: var(--surface);
    border-top: 1px solid var(--line);
  }

  .do button {
    flex: 1 1 auto;
    min-height: 52px;
  }
</style>
