<script lang="ts">
  import { goto } from '$app/navigation';
  import { page } from '$app/state';
  import { protocolNames } from '#protocols/registry.ts';
  import WorldPage from '#ui/screens/alone/WorldPage.svelte';
  import { atWork } from '#ui/screens/alone/scenarios.ts';
  import NotFound from '#ui/base/site/NotFound.svelte';

  const protocol = $derived(protocolNames.find((name) => name === page.params.protocol));
</script>

{#if protocol}
  <WorldPage opening={atWork(protocol)} onClose={() => void goto('#/')} />
{:else}
  <NotFound what="protocol" />
{/if}
