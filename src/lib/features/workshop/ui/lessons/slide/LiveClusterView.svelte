<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import CompactStage from '#ui/cluster/stage/CompactStage.svelte';
  import type { TimeBarHeader } from '#ui/cluster/time/TimeBar.svelte';
  import TimeBarLayout from '#ui/cluster/time/TimeBarLayout.svelte';

  /** The running cluster of a lesson, from its traces, with the time bar. */
  interface Props extends ComponentProps<typeof CompactStage> {
    /** `null` alone. */
    readonly header: TimeBarHeader | null;
  }
  const { header, ...board }: Props = $props();
</script>

{#snippet simulated()}<span class="soft">Simulated in this page</span>{/snippet}

<TimeBarLayout {header} status={header ? undefined : simulated}>
  {#if board.picture.seats.some(({ mine }) => mine)}
    <p class="soft">Your replica’s own view, live</p>
  {/if}
  <CompactStage {...board} />
</TimeBarLayout>

<style>
  p {
    padding-inline: var(--s2);
    font-size: var(--t-s);
  }
</style>
