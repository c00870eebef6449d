<script lang="ts">
  import { goto } from '$app/navigation';
  import { page } from '$app/state';
  import WorldPage from '#ui/screens/alone/WorldPage.svelte';
  import { scenarioNamed, UnknownScenario } from '#ui/screens/alone/scenarios.ts';
  import Failed from '#ui/base/site/Failed.svelte';
  import NotFound from '#ui/base/site/NotFound.svelte';

  const opening = $derived(scenarioNamed(page.params.protocol ?? '', page.params.name ?? ''));
</script>

{#await opening}
  <p class="entering" role="status">Loading the scenario…</p>
{:then opening}
  <WorldPage {opening} onClose={() => void goto('#/scenarios')} />
{:catch error}
  {#if error instanceof UnknownScenario}<NotFound what="scenario" />{:else}<Failed />{/if}
{/await}
