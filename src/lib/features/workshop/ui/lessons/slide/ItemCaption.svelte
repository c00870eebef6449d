<script lang="ts">
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import type { LessonView } from '../view.ts';

  /** Below {@link ItemBody}. */
  const { view }: { view: LessonView } = $props();
  const { item, poll, caption } = $derived(view);
  const right = $derived(poll?.answers[poll.right ?? -1]?.text);
</script>

<div class="stack tight" role="status">
  {#if poll}
    <p class="say">
      {#if right}The right answer: <bdi dir="auto">{right}</bdi>{:else}{caption}{/if}
    </p>
    {#if poll.why !== ''}<p dir="auto">{poll.why}</p>{/if}
  {:else if item?.type === 'sentence'}
    <p class="unseen" dir="auto">{caption}</p>
  {:else}
    <p class="say"><Explained text={caption} /></p>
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

  @media (--phone) {
    .say {
      font-size: 1.1em;
    }
  }
</style>
