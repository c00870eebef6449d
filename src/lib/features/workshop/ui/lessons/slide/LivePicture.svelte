<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import Board from '#ui/cluster/stage/Board.svelte';
  import type { TimeHeader } from '#ui/cluster/time/TimeBar.svelte';
  import TimeFrame from '#ui/cluster/time/TimeFrame.svelte';

  /** The running cluster of a lesson, from its traces, with the time bar. */
  interface Props extends ComponentProps<typeof Board> {
    /** `null` alone. */
    readonly header: TimeHeader | null;
  }
  const { header, ...board }: Props = $props();
</script>

{#snippet simulated()}<span class="soft">Simulated in this page</span>{/snippet}

<TimeFrame {header} status={header ? undefined : simulated}>
  {#if board.picture.seats.some(({ mine }) => mine)}
    <p class="soft">Your replica’s own view, live</p>
  {/if}
  <Board {...board} />
</TimeFrame>

<style>
  p {
    padding-inline: var(--s2);
    font-size: var(--t-s);
  }
</style>
