<script lang="ts">
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { answerLetterAt } from '#features/workshop/lessons/votes/answer-letters.ts';
  import type { LessonView } from '../view.ts';
  import WallReason from './WallReason.svelte';

  /** The caption of an agenda item without a cluster, shown below {@link AgendaItemBody}. */
  const { view, isWall }: { view: LessonView; isWall: boolean } = $props();
  const { item, poll, caption } = $derived(view);
  const right = $derived(poll?.answers[poll.right ?? -1]?.text);
</script>

<div class="stack tight" role="status">
  {#if poll}
    <p class="say">
      {#if right}
        <Text value="The right answer is {answerLetterAt(poll.right ?? 0)}:" />
        <bdi dir="auto"><Text value={right} /></bdi>
      {:else}
        <Text value={caption} />
      {/if}
    </p>
    {#if poll.why !== '' && isWall}
      <WallReason><Text value={poll.why} /></WallReason>
    {:else if poll.why !== ''}
      <p dir="auto"><Text value={poll.why} /></p>
    {/if}
  {:else if item?.type === 'groups' && !view.groupResults}
    <p class="say">
      <Explained text="To commit a command, a cluster needs enough of its replicas: a quorum." />
    </p>
  {:else if item?.type === 'sentence'}
    <p class="unseen" dir="auto"><Text value={caption} /></p>
  {:else}
    <p class={['say', { large: isWall && view.groupResults }]}><Explained text={caption} /></p>
  {/if}
  {#if view.warning !== ''}
    <p class="tone-unknown">
      <strong><Text value={view.warning} /></strong>
    </p>
  {/if}
</div>

<style>
  div {
    line-height: 1.3;
    overflow-wrap: anywhere;
  }

  .say {
    font-size: 1.2em;
    font-weight: var(--bold);
    line-height: 1.2;
  }

  .large {
    font-size: 1.45em;
  }

  @media (--phone) {
    .say {
      font-size: 1.1em;
    }
  }
</style>
