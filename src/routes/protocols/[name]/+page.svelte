<script lang="ts">
  import { page } from '$app/state';
  import { protocolNames } from '#protocols/registry.ts';
  import ProtocolPage from '#features/reference/protocol-pages/ProtocolPage.svelte';
  import NotFound from '#ui/base/site/NotFound.svelte';

  const name = $derived(protocolNames.find((one) => one === page.params.name));
</script>

{#if name}<ProtocolPage {name} />{:else}<NotFound what="protocol" />{/if}
