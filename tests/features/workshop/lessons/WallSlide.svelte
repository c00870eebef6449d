<script lang="ts">
  import type { LessonControls } from '#features/workshop/in-room/lesson-controls.svelte.ts';
  import type { PresenterStatus } from '#features/workshop/lessons/runner/commands.ts';
  import type { LessonRecord, TopScores } from '#features/workshop/lessons/messages.ts';
  import { workshopSummaryOf } from '#features/workshop/lessons/summary.ts';
  import PresenterButtons from '#features/workshop/ui/lessons/room/PresenterButtons.svelte';
  import WorkshopSummary from '#features/workshop/ui/lessons/room/WorkshopSummary.svelte';
  import LessonSlide from '#features/workshop/ui/lessons/slide/LessonSlide.svelte';
  import type { LessonActions, LessonView } from '#features/workshop/ui/lessons/view.ts';

  /** A slide, or the summary, with the corner and the foot that the presenter's wall gives it. */
  interface Props {
    readonly shown: LessonView | { past: readonly LessonRecord[]; topScores: TopScores };
  }
  const { shown }: Props = $props();
  const controls = { isConnected: true } as LessonControls;
  const status = { nextRefusal: null, replaying: null } as PresenterStatus;
</script>

{#snippet corner()}<p>KMWXYZ</p>{/snippet}
{#snippet foot()}
  <p>Menu</p>
  <PresenterButtons {controls} {status} />
{/snippet}
{#snippet nothing()}<p></p>{/snippet}

{#if 'past' in shown}
  <WorkshopSummary
    lessons={{ ...shown, summary: workshopSummaryOf(shown.past, shown.topScores) } as never}
    isWall
    notes={nothing}
    {foot}
  />
{:else}
  <LessonSlide
    view={shown}
    actions={{} as LessonActions}
    room={{ presenterName: 'Ana', isPresenter: true, isWall: true }}
    {corner}
    {foot}
  />
{/if}
