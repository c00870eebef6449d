<script lang="ts">
  import type { ComponentProps, Snippet } from 'svelte';
  import type { Workshop } from '../../lesson/messages.ts';
  import type { LessonActions, LessonView } from '../../view/lesson/view.ts';
  import Explained from '../parts/Explained.svelte';
  import Icon from '../parts/Icon.svelte';
  import Board from '../stage/Board.svelte';
  import Slide from '../stage/Slide.svelte';
  import type { TimeHeader } from '../time/TimeBar.svelte';
  import TimeFrame from '../time/TimeFrame.svelte';
  import LessonCaption from './LessonCaption.svelte';
  import LessonSteps from './LessonSteps.svelte';
  import Scores from './Scores.svelte';

  /** A lesson on a phone, a laptop or a wall: above what there is to see, below the one thing to do. */
  interface Props {
    readonly view: LessonView;
    readonly actions: LessonActions;
    /** `null` alone. */
    readonly room: { header: TimeHeader; workshop: Workshop; isWall: boolean } | null;
    /** `null` until the cluster of this step runs. */
    readonly picture: ComponentProps<typeof Board>['picture'] | null;
    readonly corner?: Snippet;
    readonly notes?: Snippet;
    readonly foot: Snippet;
  }
  const { view, actions, room, picture, corner, notes, foot }: Props = $props();
  const { question, record, progress } = $derived(view);
  const isWall = $derived(room?.isWall ?? false);
  const own = $derived(isWall ? null : view.own);
</script>

{#snippet simulated()}<span class="soft">Simulated in this page</span>{/snippet}

<Slide {isWall} {notes} {foot}>
  {#snippet head()}<LessonSteps {view} />{@render corner?.()}{/snippet}
  {#if picture && !view.isHidden && !record}
    <TimeFrame header={room?.header ?? null} status={room ? undefined : simulated}>
      <Board {picture} look={view.look} large={isWall} />
    </TimeFrame>
  {:else}
    <div class="text" class:large={isWall}>
      {#if own?.secrets.length}
        <section class="card" aria-label="Your secret card">
          {#if room}<p class="soft"><Icon name="lock" size={16} /> Only you see this</p>{/if}
          {#each own.secrets as text (text)}<p>{text}</p>{/each}
        </section>
      {/if}
      {#if question}
        <p class="given"><Explained text={question.given} /></p>
        <h2>{question.text}</h2>
        {#if room}
          <p class="soft number">
            {progress.done.length} of {progress.done.length + progress.waiting.length} have answered.
            {#if progress.done.length > 0 && progress.waiting.length > 0 && progress.waiting.length < 4}
              Missing: {progress.waiting.join(', ')}.
            {/if}
            <strong>{progress.secondsLeft} s left</strong>
          </p>
        {/if}
      {:else if record}
        <h2>What happened</h2>
        <ol>
          {#each record.results as { step, text } (step)}<li><Explained {text} /></li>{/each}
        </ol>
        {#if room}<Scores workshop={room.workshop} />{/if}
      {:else if view.isHidden && !own?.secrets.length}
        <h2>The cards are secret</h2>
        <p class="soft">The screens show the computers again after you have guessed.</p>
      {/if}
    </div>
  {/if}
  {#snippet caption()}<LessonCaption
      {view}
      {own}
      {actions}
      header={room?.header ?? null}
    />{/snippet}
</Slide>

<style>
  .text {
    display: grid;
    gap: 0.8em;
    align-content: center;
    width: min(100%, 46em);
    margin: 0 auto;
    padding: 0.6em var(--edge);
  }

  .large {
    font-size: 1.3em;
  }

  .given {
    font-size: 1.1em;
  }

  h2 {
    font-size: 1.65em;
  }

  ol {
    display: grid;
    gap: 0.5em;
    padding-left: 1.5em;
    list-style: decimal;
  }

  .card {
    display: grid;
    gap: var(--s1);
    padding: var(--s3);
    font-weight: 600;
    background: var(--raised);
    border: 2px dashed var(--line-strong);
    border-radius: var(--radius-l);
  }

  .card .soft {
    display: flex;
    gap: var(--s1);
    align-items: center;
    font-size: var(--t-s);
  }
</style>
