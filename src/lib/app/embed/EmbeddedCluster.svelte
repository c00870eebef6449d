<script lang="ts">
  import { onMount } from 'svelte';
  import SimulationProgress from '#ui/screens/alone/SimulationProgress.svelte';
  import {
    SimulatedCluster,
    type SimulationSetup,
  } from '#ui/screens/alone/simulated-cluster.svelte.ts';
  import SimulationScreen from '#ui/screens/alone/SimulationScreen.svelte';
  import DocumentTitle from '#ui/base/site/DocumentTitle.svelte';
  import EmbedFallback from './EmbedFallback.svelte';

  /** A scenario or a run, with all controls. Unlike the main page, it never changes its address. */
  const { open }: { readonly open: () => Promise<SimulationSetup> } = $props();
  const cluster = new SimulatedCluster();
  let isCancelled = $state(false);

  onMount(() => {
    void cluster.open(open());
    return () => cluster.close();
  });

  function cancel() {
    isCancelled = true;
    cluster.close();
  }
</script>

{#if isCancelled}
  <EmbedFallback why="You have stopped this run." />
{:else if cluster.timeTravel}
  <DocumentTitle title={cluster.scenario.title} />
  <SimulationScreen {cluster} onClose={cancel} />
{:else if cluster.problem}
  <EmbedFallback why={cluster.problem} />
{:else}
  <SimulationProgress
    share={cluster.progress ?? 0}
    onContinue={cluster.resumeWork}
    onCancel={cancel}
  />
{/if}
