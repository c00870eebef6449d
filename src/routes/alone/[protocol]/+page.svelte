<script lang="ts">
  import { goto } from '$app/navigation';
  import { page } from '$app/state';
  import { protocolNames } from '#protocols/registry.ts';
  import SimulationPage from '#ui/screens/alone/SimulationPage.svelte';
  import { runningClusterSetup } from '#ui/screens/alone/setups/scenarios.ts';
  import NotFound from '#ui/base/site/NotFound.svelte';

  const protocol = $derived(protocolNames.find((name) => name === page.params.protocol));
</script>

{#if protocol}
  <SimulationPage setup={runningClusterSetup(protocol)} onClose={() => void goto('#/')} />
{:else}
  <NotFound what="protocol" />
{/if}
