<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { PublicView } from '#features/workshop/lessons/public-view.ts';
  import type { RoomLessons } from '#features/workshop/in-room/room-lessons.svelte.ts';
  import Predictions from '#features/workshop/ui/lessons/slide/Predictions.svelte';
  import { notesOf } from './notes.ts';
  import VotesSoFar from './VotesSoFar.svelte';

  /** What the wall says now, so that the lecturer need not turn round. With a question, also the votes so far. */
  const { lessons, view }: { lessons: RoomLessons; view: PublicView } = $props();
  const { question, poll, progress } = $derived(view);
  const { workshop, agenda, conducting } = $derived(lessons);
  const run = $derived(workshop?.run);

  /** The ballots are not reactive, and they arrive on their own. In ms. */
  const lookMs = 300;
  let tally = $state.raw<readonly (readonly number[])[]>([]);
  $effect(() => {
    if (!question) return;
    const look = () => (tally = conducting?.tally ?? []);
    const timer = setInterval(look, lookMs);
    look();
    return () => clearInterval(timer);
  });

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
  {#if question.given !== ''}<p><Text value={question.given} /></p>{/if}
  <p class="says" dir="auto"><Text value={question.text} /></p>
  <p class="small number"><Text value={turnout} /></p>
  {#if run && !workshop?.earlier}
    <VotesSoFar {question} {tally} right={notesOf(run, agenda, lessons.nameOf).right} />
  {/if}
{:else}
  <p class="says" dir="auto"><Text value={view.caption} /></p>
  {#if poll}<div class="votes"><Predictions {poll} chosen={null} isAlone={false} /></div>{/if}
{/if}
{#if view.status !== ''}<p class="small soft"><Text value={view.status} /></p>{/if}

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
  }
</style>
