<script lang="ts">
  import { page } from '$app/state';
  import TabsPage from '#app/pages/TabsPage.svelte';

  const ticket = $derived(page.params.ticket ?? '');
</script>

{#key ticket}<TabsPage {ticket} />{/key}
