<script lang="ts">
  import CompactStage from '#ui/cluster/stage/CompactStage.svelte';
  import { setTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import WallStage from '#ui/cluster/wall/WallStage.svelte';
  import type { ScenarioPlayer } from './scenario-player.svelte.ts';

  /** Shows a scenario's cluster at the stop with the index `stop`. It closes the cluster when it is unmounted. */
  const { player, stop, large }: { player: ScenarioPlayer; stop: number; large: boolean } =
    $props();
  const { cluster, picture } = $derived(player);
  const index = $derived(stop);
  setTimeTravel(() => cluster.timeTravel);
  $effect(() => player.show(index));
  $effect(() => () => cluster.close());
</script>

{#if large}
  <WallStage {picture} epoch={cluster.timeline.genesis.epoch} isFacilitator={false} isSimulated />
{:else}
  <div>
    <CompactStage {picture} />
    <p class="soft">Simulated in this page</p>
  </div>
{/if}

<style>
  div {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    margin: var(--s2);
    font-size: 1rem;
  }

  p {
    padding-inline: var(--s2);
    font-size: var(--t-s);
  }
</style>
