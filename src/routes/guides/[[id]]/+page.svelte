<script lang="ts">
  import GuidePage from '#app/guides/GuidePage.svelte';
  import NotFound from '#ui/base/site/NotFound.svelte';
  import type { PageProps } from './$types';

  const { data, params }: PageProps = $props();
</script>

{#if data.guide}
  {#key params.id}<GuidePage id={params.id ?? ''} guide={data.guide} />{/key}
{:else}
  <NotFound what="guide" />
{/if}
