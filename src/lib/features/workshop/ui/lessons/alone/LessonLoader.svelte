<script lang="ts">
  import { untrack } from 'svelte';
  import { goto } from '$app/navigation';
  import { navigating, page } from '$app/state';
  import { lessonNamed } from '#features/workshop/lessons/content/index.ts';
  import type { Lesson } from '#features/workshop/lessons/lesson.ts';
  import { readCourseProgress } from '#features/workshop/ui/learn/progress.ts';
  import { stepToContinue } from '#features/workshop/ui/learn/completion.ts';
  import LoadErrorPage from '#ui/base/site/LoadErrorPage.svelte';
  import NotFound from '#ui/base/site/NotFound.svelte';
  import DocumentTitle from '#ui/base/site/DocumentTitle.svelte';
  import { parseLinkedStep } from './lesson-links.ts';
  import LessonPage from './LessonPage.svelte';
  import { SimulatedLesson } from './simulated-lesson.ts';

  /** Loads the lesson named in the URL, to play alone. It starts at the URL's step, or else where the person stopped. */
  let link = $state.raw({ ...page.params });
  const lesson = $derived(lessonNamed(link.id));
  /** The address of the step on the screen. The lesson updates it; only a different address reopens the lesson. */
  let shownAddress = page.url.hash;
  $effect.pre(() => {
    if (page.url.hash !== shownAddress) link = { ...page.params };
    shownAddress = page.url.hash;
  });

  function onStep(address: string): void {
    // A step may end while the user navigates to another page. Do not change the URL then.
    const isLeaving = navigating.to && navigating.to.url.hash !== shownAddress;
    if (isLeaving || address === shownAddress) return;
    shownAddress = address;
    void goto(address, { replace: true, reset: false });
  }

  async function open(lesson: Lesson, linked = '') {
    const seed = Math.floor(Math.random() * 2 ** 30);
    const { step, problem } = parseLinkedStep(lesson, linked);
    const first = linked === '' ? stepToContinue(lesson, untrack(readCourseProgress)) : step;
    return { simulation: await SimulatedLesson.open(lesson, seed, first), problem };
  }
</script>

{#if lesson}
  {#await open(lesson, link.step)}
    <p class="entering" role="status">Loading the lesson…</p>
  {:then { simulation, problem }}
    <DocumentTitle title="{simulation.lesson.title} · {simulation.lesson.subject}" />
    {#key simulation}
      <LessonPage {simulation} {problem} {onStep} onGo={(href) => void goto(href)} />
    {/key}
  {:catch}
    <LoadErrorPage />
  {/await}
{:else}
  <NotFound what="lesson" />
{/if}
