<script lang="ts">
  import { untrack } from 'svelte';
  import { AloneLessonPlayer } from '#features/workshop/ui/lessons/alone/alone-lesson-player.svelte.ts';
  import AloneSlide from '#features/workshop/ui/lessons/alone/AloneSlide.svelte';
  import { lessonStepAddress } from '#features/workshop/ui/lessons/alone/lesson-links.ts';
  import type { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated-lesson.ts';
  import OpenInSynod from '#ui/base/share/OpenInSynod.svelte';
  import DocumentTitle from '#ui/base/site/DocumentTitle.svelte';

  /** One lesson, without the course around it: it keeps no progress, and no next lesson follows in the frame. */
  const { played, problem }: { readonly played: SimulatedLesson; readonly problem: string } =
    $props();
  const alone = new AloneLessonPlayer(untrack(() => played));
</script>

<DocumentTitle title="{played.lesson.title} · {played.lesson.subject}" />

<AloneSlide
  {alone}
  {problem}
  after="More lessons"
  onAfter={() => window.open('#/learn', '_blank', 'noopener')}
>
  {#snippet corner()}
    <OpenInSynod hash={lessonStepAddress(played.lesson, alone.linkedStep)} />
  {/snippet}
</AloneSlide>
