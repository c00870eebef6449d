<script lang="ts">
  import { untrack } from 'svelte';
  import { lessonAfter } from '#features/workshop/ui/learn/course.ts';
  import { readProgress } from '#features/workshop/ui/learn/progress.ts';
  import { lessonAddress, noteFinished, noteStep } from '#features/workshop/ui/learn/standing.ts';
  import { LessonAlone } from './alone.svelte.ts';
  import type { SimulatedLesson } from './simulated.ts';
  import { setRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { setLookBack } from '#ui/cluster/time/context.ts';
  import LessonEnding from './LessonEnding.svelte';
  import LessonSlide from '../slide/LessonSlide.svelte';
  import AlonePicture from './AlonePicture.svelte';
  import ShareLesson from './ShareLesson.svelte';
  import StepButtons from '../slide/StepButtons.svelte';

  /** A lesson alone. It keeps the person's progress, and ends with the next lesson. */
  const { played, onGo }: { played: SimulatedLesson; onGo: (href: string) => void } = $props();
  const alone = new LessonAlone(untrack(() => played));
  setLookBack(() => alone.lookBack);
  setRoomProtocol(() => alone.picture.header.protocol);
  $effect(() => () => alone.lookBack.close());

  const { view } = $derived(alone);
  const { lesson } = $derived(played);
  const step = $derived(view.step);
  const isFinished = $derived(view.record !== null);
  $effect(() => (isFinished ? noteFinished(lesson) : noteStep(lesson, step)));

  const done = $derived(isFinished ? [...readProgress().done, lesson.id] : []);
  const next = $derived(lessonAfter(lesson, done));
  const onNext = () => (isFinished ? onGo(next ? lessonAddress(next) : '#/learn') : alone.next());
</script>

{#snippet live()}
  {#if alone.picture}<AlonePicture {alone} />{/if}
{/snippet}

<LessonSlide {view} actions={alone} room={null} live={alone.picture && live}>
  {#snippet corner()}<ShareLesson {lesson} />{/snippet}
  {#snippet ending()}<LessonEnding {lesson} {done} {next} />{/snippet}
  {#snippet foot()}
    <a class="button quiet" href="#/learn">All lessons</a>
    {#if isFinished && alone.link}<a class="button quiet" href={alone.link}>
        Explore this run
      </a>{/if}
    <StepButtons
      {view}
      after={next ? `Next: ${next.title}` : 'Finish'}
      onBack={() => alone.back()}
      {onNext}
    />
  {/snippet}
</LessonSlide>
