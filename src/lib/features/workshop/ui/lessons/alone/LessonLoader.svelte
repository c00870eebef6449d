<script lang="ts">
  import { goto } from '$app/navigation';
  import { page } from '$app/state';
  import { lessonNamed } from '#features/workshop/lessons/content/index.ts';
  import type { Lesson } from '#features/workshop/lessons/lesson.ts';
  import { readProgress } from '#features/workshop/ui/learn/progress.ts';
  import { stepToContinue } from '#features/workshop/ui/learn/standing.ts';
  import Failed from '#ui/base/site/Failed.svelte';
  import NotFound from '#ui/base/site/NotFound.svelte';
  import Title from '#ui/base/site/Title.svelte';
  import LessonPage from './LessonPage.svelte';
  import { SimulatedLesson } from './simulated.ts';

  /** Opens the lesson of the address for one person, where they stopped. */
  const lesson = $derived(lessonNamed(page.params.id));

  function open(lesson: Lesson): Promise<SimulatedLesson> {
    const seed = Math.floor(Math.random() * 2 ** 30);
    return SimulatedLesson.open(lesson, seed, stepToContinue(lesson, readProgress()));
  }
</script>

{#if lesson}
  {#await open(lesson)}
    <p class="entering" role="status">Loading the lesson…</p>
  {:then played}
    <Title title={played.lesson.title} />
    {#key played}<LessonPage {played} onGo={(href) => void goto(href)} />{/key}
  {:catch}
    <Failed />
  {/await}
{:else}
  <NotFound what="lesson" />
{/if}
