<script lang="ts">
  import { page } from '$app/state';
  import ThreeTabsPage from '#app/pages/ThreeTabsPage.svelte';
  import { threeTabsNames } from '#ui/screens/entry/three-tabs.ts';
  import NotFound from '#ui/base/site/NotFound.svelte';

  const group = $derived(page.params.group ?? '');
  const own = $derived(threeTabsNames.find((name) => name === page.params.name));
</script>

{#if own}
  {#key `${group}/${own}`}<ThreeTabsPage {group} {own} />{/key}
{:else}
  <NotFound what="page" />
{/if}
