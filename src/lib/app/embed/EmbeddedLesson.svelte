<script lang="ts">
  import { lessonNamed } from '#features/workshop/lessons/content/index.ts';
  import { parseLinkedStep } from '#features/workshop/ui/lessons/alone/lesson-links.ts';
  import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated-lesson.ts';
  import EmbedFallback from './EmbedFallback.svelte';
  import EmbeddedLessonPlayer from './EmbeddedLessonPlayer.svelte';

  /** A lesson for one person. */
  const { id, linkedStep }: { readonly id: string; readonly linkedStep: string } = $props();
  const lesson = $derived(lessonNamed(id));
</script>

{#if lesson}
  {const { step, problem } = $derived(parseLinkedStep(lesson, linkedStep))}
  {#await SimulatedLesson.open(lesson, Math.floor(Math.random() * 2 ** 30), step)}
    <p class="entering" role="status">Loading the lesson…</p>
  {:then played}
    <EmbeddedLessonPlayer {played} {problem} />
  {:catch}
    <EmbedFallback why="The lesson did not load." />
  {/await}
{:else}
  <EmbedFallback why="There is no such lesson." />
{/if}
