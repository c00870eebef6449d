<script lang="ts">
  import { goto } from '$app/navigation';
  import { page } from '$app/state';
  import SimulationPage from '#ui/screens/alone/SimulationPage.svelte';
  import { loadScenario, UnknownScenarioError } from '#ui/screens/alone/setups/scenarios.ts';
  import LoadErrorPage from '#ui/base/site/LoadErrorPage.svelte';
  import NotFound from '#ui/base/site/NotFound.svelte';

  const setup = $derived(loadScenario(page.params.protocol ?? '', page.params.name ?? ''));
</script>

{#await setup}
  <p class="entering" role="status">Loading the scenario…</p>
{:then setup}
  <SimulationPage {setup} onClose={() => void goto('#/scenarios')} />
{:catch error}
  {#if error instanceof UnknownScenarioError}
    <NotFound what="scenario" />
  {:else}
    <LoadErrorPage />
  {/if}
{/await}
