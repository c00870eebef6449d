<script lang="ts">
  import Board from '#ui/cluster/stage/Board.svelte';
  import { setLookBack } from '#ui/cluster/time/context.ts';
  import WallStage from '#ui/cluster/wall/WallStage.svelte';
  import type { ScenarioPlayer } from './scenario-player.svelte.ts';

  /** The simulated cluster of a scenario at one of its stops, from 0. It closes the player when it goes. */
  const { player, stop, large }: { player: ScenarioPlayer; stop: number; large: boolean } =
    $props();
  const { world, picture } = $derived(player);
  const index = $derived(stop);
  setLookBack(() => world.lookBack);
  $effect(() => player.show(index));
  $effect(() => () => world.close());
</script>

{#if large}
  <WallStage
    {picture}
    epoch={world.timeline.genesis.epoch}
    said={null}
    isFacilitator={false}
    isSimulated
  />
{:else}
  <div>
    <Board {picture} />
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
