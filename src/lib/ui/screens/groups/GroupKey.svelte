<script lang="ts">
  import type { GroupBoard } from '#runtime/hall/group-messages.ts';
  import { fitToHeight } from '#ui/base/kit/layout/fit-to-height.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { groupStateLabel } from './board-text.ts';
  import GroupSeatSign from './GroupSeatSign.svelte';
  import GroupStateSign from './GroupStateSign.svelte';
  import { shownSeatSignsOf, shownStatesOf } from './key-signs.ts';

  /** The legend for the signs that the groups' rings show now. Its type shrinks if they are too many for its box. */
  const { board }: { readonly board: GroupBoard } = $props();
</script>

<div {@attach fitToHeight}>
  <h2 translate="no">{board.protocol}</h2>
  <ul aria-label="Legend">
    {#each shownStatesOf(board.groups) as state (state)}
      <li><GroupStateSign {state} /><Text value={groupStateLabel(state, board.verb)} /></li>
    {/each}
    {#each shownSeatSignsOf(board.groups) as { word, seat, isLeader } (word)}
      <li class={{ leader: isLeader }}>
        <span class="seat"><GroupSeatSign {seat} {isLeader} /></span>
        <Text value={word} />
      </li>
    {/each}
  </ul>
</div>

<style>
  div {
    min-height: 0;
    font-size: max(0.9em, var(--fit, 1) * 1.2em);
    line-height: max(1.2em, var(--fit, 1) * 1.6em);
  }

  h2 {
    font-size: 1em;
  }

  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 7em), 1fr));
  }

  li {
    display: grid;
    grid-template-columns: 1.6em auto;
    align-items: center;
    white-space: nowrap;
  }

  /* Leaves space for the crown above the leader's symbol. */
  .leader {
    margin-top: 0.45em;
  }

  .seat {
    font-size: 0.5em;
  }
</style>
