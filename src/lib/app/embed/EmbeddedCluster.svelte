<script lang="ts">
  import { onMount } from 'svelte';
  import Simulating from '#ui/screens/alone/Simulating.svelte';
  import { World, type Opening } from '#ui/screens/alone/world.svelte.ts';
  import WorldScreen from '#ui/screens/alone/WorldScreen.svelte';
  import Title from '#ui/base/site/Title.svelte';
  import NotShown from './NotShown.svelte';

  /** A scenario or a run, with all controls. Unlike the main page, it never changes its address. */
  const { open }: { readonly open: () => Promise<Opening> } = $props();
  const world = new World();
  let isCancelled = $state(false);

  onMount(() => {
    void world.open(open());
    return () => world.close();
  });

  function cancel() {
    isCancelled = true;
    world.close();
  }
</script>

{#if isCancelled}
  <NotShown why="You have stopped this run." />
{:else if world.lookBack}
  <Title title={world.scenario.title} />
  <WorldScreen {world} onClose={cancel} />
{:else if world.problem}
  <NotShown why={world.problem} />
{:else}
  <Simulating share={world.progress ?? 0} onGoOn={world.goOn} onCancel={cancel} />
{/if}
