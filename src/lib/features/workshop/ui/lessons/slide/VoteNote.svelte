<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { OwnAnswer, PublicLessonView } from '#features/workshop/lessons/public-view.ts';

  /** A note below the answer choices: whether this person's vote is counted, and whether it is saved with their name. */
  const { view, own }: { view: PublicLessonView; own: OwnAnswer | null } = $props();
  const isAgain = $derived(view.question?.round === 2);

  const statusText = $derived.by(() => {
    if (view.phase === 'voted') {
      if (!own) return '';
      return own.isCounted ? 'Your answer is counted.' : 'You have no answer in this vote.';
    }
    const again = isAgain ? 'The same question again. ' : '';
    if (!own) return `${again}Answer on your own device.`;
    if (own.chosen === null) return isAgain ? `${again}You may change your mind.` : 'Just guess.';
    return own.isCounted
      ? 'Your answer is counted. You can change it until the vote closes.'
      : 'Sending your answer…';
  });
</script>

<span role="status"><Text value={statusText} /></span>
{#if view.question?.isByName}
  <strong>The lecturer can save your answer with your name.</strong>
{:else if own}
  <span>Your answer appears in no list with your name.</span>
{/if}
