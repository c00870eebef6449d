<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import Scene from '#ui/cluster/scene/Scene.svelte';
  import { allFeaturePanelUis } from '#features/workshop/ui/lessons/panel-uis.ts';
  import type { PublicLessonView } from '#features/workshop/lessons/public-view.ts';
  import type { RoomLessons } from '#features/workshop/in-room/room-lessons.svelte.ts';
  import { beforeGroupsHeading } from '#features/workshop/ui/lessons/slide/item-text.ts';
  import Predictions from '#features/workshop/ui/lessons/slide/Predictions.svelte';
  import { lecturerNotesOf } from './lecturer-notes.ts';
  import LiveVoteCounts from './LiveVoteCounts.svelte';

  /** What the wall says and shows now, so that the lecturer need not turn round. With a question, also the votes so far. */
  const { lessons, view }: { lessons: RoomLessons; view: PublicLessonView } = $props();
  const { question, poll, progress } = $derived(view);
  const { workshop, agenda, controller } = $derived(lessons);
  const run = $derived(workshop?.run);

  /** The polling interval for the vote counts, in ms. The ballots are not reactive, and arrive separately. */
  const refreshMs = 300;
  let tally = $state.raw<readonly (readonly number[])[]>([]);
  $effect(() => {
    if (!question) return;
    const refresh = () => (tally = controller?.tally ?? []);
    const timer = setInterval(refresh, refreshMs);
    refresh();
    return () => clearInterval(timer);
  });

  const details = $derived(`${view.source} ${view.status}`.trim());
  const turnout = $derived(
    [
      `${progress.answered} of ${progress.voters} have answered.`,
      view.phase === 'voted' && 'The vote is closed.',
      progress.isCounting && `${progress.secondsLeft} s left.`,
    ]
      .filter(Boolean)
      .join(' '),
  );
</script>

{#if question}
  {#if question.given !== ''}
    <p><Text value={question.given} /></p>
  {/if}
  <p class="says" dir="auto"><Text value={question.text} /></p>
  <p class="small number"><Text value={turnout} /></p>
  {#if run && !workshop?.earlier}
    <LiveVoteCounts {question} {tally} right={lecturerNotesOf(run, agenda, lessons.nameOf).right} />
  {/if}
{:else}
  {#if view.setting !== ''}
    <p><Text value={view.setting} /></p>
  {/if}
  <p class="says" dir="auto">
    <Text
      value={
        view.item?.type === 'groups' && !view.groupResults ? beforeGroupsHeading : view.caption
      }
    />
  </p>
  {#if poll}
    <div class="votes"><Predictions {poll} chosen={null} isAlone={false} /></div>
  {/if}
{/if}
{#if view.warning !== ''}
  <p class="tone-unknown"><Text value={view.warning} /></p>
{/if}
{#if details !== ''}
  <p class="small soft"><Text value={details} /></p>
{/if}
{#if view.scene}
  <Scene scene={view.scene} featureUis={allFeaturePanelUis} />
{:else if view.phase === 'setup'}
  <p class="small soft">The replicas are starting…</p>
{/if}

<style>
  p,
  .votes {
    overflow-wrap: anywhere;
  }

  .votes {
    --poll-width: 100%;
  }

  .says {
    font-size: var(--t-l);
    font-weight: var(--bold);
    line-height: 1.25;
    white-space: pre-line;
  }
</style>
