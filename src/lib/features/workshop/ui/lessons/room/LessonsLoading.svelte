<script lang="ts">
  import type { LessonsLoader } from '#features/workshop/in-room/lessons-loader.svelte.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** Stands in for a screen of lessons until their code has loaded. */
  interface Props {
    readonly loader: LessonsLoader;
    /** Whether the sentence stands alone on the page, and not in a sheet. */
    readonly isPage?: boolean;
  }
  const { loader, isPage = false }: Props = $props();
</script>

{#if loader.hasFailed}
  <p class={{ entering: isPage }} role="alert">
    <Text value="The lessons did not load. Check your network. This page keeps trying." />
  </p>
{:else}
  <p class={{ entering: isPage }} role="status"><Text value="Loading the lessons…" /></p>
{/if}
