<script lang="ts">
  import { untrack } from 'svelte';
  import { nextUnfinishedLesson } from '#features/workshop/ui/learn/course.ts';
  import { readCourseProgress } from '#features/workshop/ui/learn/progress.ts';
  import {
    lessonAddress,
    completeLesson,
    bookmarkStep,
    noteLessonOpened,
  } from '#features/workshop/ui/learn/completion.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import { AloneLessonPlayer } from './alone-lesson-player.svelte.ts';
  import type { SimulatedLesson } from './simulated-lesson.ts';
  import LessonEnding from './LessonEnding.svelte';
  import AloneSlide from './AloneSlide.svelte';
  import { lessonStepAddress } from './lesson-links.ts';
  import ShareLesson from './ShareLesson.svelte';

  /** The page of a lesson played alone. It saves the person's progress, and offers the next lesson at the end. */
  interface Props {
    readonly simulation: SimulatedLesson;
    /** An error message about the link that opened the lesson; empty if the link was valid. */
    readonly problem: string;
    readonly onGo: (href: string) => void;
    /** Called with the address of the step that the screen now shows. */
    readonly onStep: (address: string) => void;
  }
  const { simulation, problem, onGo, onStep }: Props = $props();
  const alone = new AloneLessonPlayer(untrack(() => simulation));

  const { lesson } = $derived(simulation);
  const step = $derived(alone.present.step);
  const isFinished = $derived(alone.present.record !== null);
  let isJustOpened = true;
  $effect(() => {
    if (isFinished) completeLesson(lesson);
    else if (isJustOpened) noteLessonOpened(lesson, step);
    else bookmarkStep(lesson, step);
    isJustOpened = false;
  });

  const address = $derived(lessonStepAddress(lesson, alone.linkedStep));
  $effect(() => {
    void address;
    untrack(() => onStep(address));
  });

  const done = $derived(isFinished ? [...readCourseProgress().done, lesson.id] : []);
  const next = $derived(nextUnfinishedLesson(lesson, done));
</script>

<AloneSlide
  {alone}
  {problem}
  after={next ? `Next: ${next.title}` : 'Finish'}
  onAfter={() => onGo(next ? lessonAddress(next) : '#/learn')}
>
  {#snippet corner()}<ShareLesson {lesson} step={alone.linkedStep} />{/snippet}
  {#snippet menu()}
    {#if alone.link}
      <a class="button" href={alone.link}><Icon name="steps" />Explore this run</a>
    {/if}
    <a class="button" href="#/learn"><Icon name="book" />All lessons</a>
  {/snippet}
  {#snippet ending()}<LessonEnding {lesson} {done} {next} />{/snippet}
</AloneSlide>
