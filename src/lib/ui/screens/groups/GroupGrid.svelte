<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { GroupBoard } from '#runtime/hall/group-messages.ts';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { addVerbatimName } from '#ui/base/translation/verbatim.ts';
  import { boardColumnsFor } from './board-layout.ts';
  import { describeGroupPicture } from './board-text.ts';
  import GroupRing from './GroupRing.svelte';

  /** A grid with the cluster of each group. A press on one enlarges it. */
  interface Props {
    readonly board: GroupBoard;
    /** Whether the rings are scaled to fill the parent's height. Otherwise they have their natural size. */
    readonly fillsParent?: boolean;
    /** The facilitator's buttons for the enlarged group. */
    readonly orders?: Snippet<[number: number]> | undefined;
  }
  const { board, fillsParent = false, orders }: Props = $props();
  const id = $props.id();
  const { groups, verb } = $derived(board);
  let width = $state(0);
  let height = $state(0);
  let chosen = $state<number | null>(null);
  const enlarged = $derived(groups.find(({ number }) => number === chosen));
  $effect.pre(() => {
    // Deselect a group that has lost all members, or its sheet would reopen when somebody joins it.
    if (!enlarged) chosen = null;
    for (const { name } of enlarged?.seats ?? []) if (name) addVerbatimName(name);
  });
</script>

<ul
  class={{ fills: fillsParent }}
  aria-label="Groups"
  style:--columns={boardColumnsFor(groups.length, width, height)}
  bind:clientWidth={width}
  bind:clientHeight={height}
>
  {#each groups as group (group.number)}
    <li>
      <button
        id="{id}-{group.number}"
        type="button"
        aria-haspopup="dialog"
        aria-label={describeGroupPicture(group, verb)}
        aria-labelledby="{id}-{group.number} {id}-{group.number}-tile"
        onclick={() => (chosen = group.number)}
      >
        <GroupRing id="{id}-{group.number}-tile" {group} {verb} />
      </button>
    </li>
  {/each}
</ul>

{#if enlarged}
  <Sheet title="Group {enlarged.number}" full onClose={() => (chosen = null)}>
    <div class="enlarged">
      <div class="ring"><GroupRing group={enlarged} {verb} /></div>
      <div class="words">
        <p class="sentence" role="status"><Text value={describeGroupPicture(enlarged, verb)} /></p>
        <p class="soft">This is what the phones of the group report.</p>
        {#if orders}<div class="orders stack loose">{@render orders(enlarged.number)}</div>{/if}
      </div>
    </div>
  </Sheet>
{/if}

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(4.8rem, 1fr));
    grid-auto-rows: 5.2rem;
    gap: 0.25em;
  }

  .fills {
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    grid-auto-rows: minmax(0, 1fr);
    min-height: 0;
  }

  li {
    display: grid;
  }

  button {
    position: relative;
    min-height: 0;
    padding: 0;
    border: 0;
    border-radius: var(--radius-l);
    cursor: zoom-in;
  }

  .enlarged {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 5fr) minmax(0, 4fr);
    gap: 1em 1.5em;
    font-size: max(1rem, min(1.6vw, 2.9dvh));
  }

  .ring {
    position: relative;
  }

  .words {
    display: grid;
    gap: 0.6em;
    align-content: safe center;
    padding: var(--s1);
    overflow: auto;
  }

  .sentence {
    font-size: 1.5em;
    font-weight: var(--bold);
    line-height: 1.25;
  }

  .orders {
    max-width: 36rem;
    margin-top: 1em;
    font-size: var(--t-m);
  }

  @media (--phone-upright) {
    .enlarged {
      grid-template: min(90vw, 44dvh) minmax(0, 1fr) / minmax(0, 1fr);
    }

    .words {
      align-content: start;
    }

    .sentence {
      font-size: var(--t-l);
    }
  }
</style>
