<script lang="ts">
  import { onMount } from 'svelte';
  import { onMissingChunk } from '#runtime/version/missing-chunks.ts';
  import { setEmbedded } from '#ui/base/share/embed-context.ts';
  import UpgradeNote from '#ui/base/upgrade/UpgradeNote.svelte';
  import { setLessonTitleLoader } from '#ui/base/kit/glossary/lesson-titles.ts';
  import { loadLessonTitle } from '#app/lesson-title.ts';
  import EmbeddedCluster from './EmbeddedCluster.svelte';
  import EmbedFallback from './EmbedFallback.svelte';
  import { embeddedContentAt } from './embedded-content.ts';

  /** The root component of `embed.html`: a simulated cluster or a lesson, inside a third-party page. */
  setEmbedded();
  setLessonTitleLoader(loadLessonTitle);
  let hash = $state(location.hash);
  const content = $derived(embeddedContentAt(hash));
  let isPartMissing = $state(false);
  onMount(() => onMissingChunk(() => (isPartMissing = true)));
</script>

<svelte:window onhashchange={() => (hash = location.hash)} />

{#key content}
  {#if content?.kind === 'cluster'}
    <EmbeddedCluster open={content.open} />
  {:else if content}
    {#await import('./EmbeddedLesson.svelte')}
      <p class="entering" role="status">Loading the lesson…</p>
    {:then { default: EmbeddedLesson }}
      <EmbeddedLesson id={content.id} linkedStep={content.step} />
    {:catch}
      <EmbedFallback why="The lesson did not load." />
    {/await}
  {:else}
    <EmbedFallback why="Only a scenario, a lesson or a run can be shown inside another page." />
  {/if}
{/key}
{#if isPartMissing}<UpgradeNote kind="part" onClose={() => (isPartMissing = false)} />{/if}
