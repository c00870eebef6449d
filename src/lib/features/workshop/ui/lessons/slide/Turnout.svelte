<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { PublicLessonView } from '#features/workshop/lessons/public-view.ts';
  import Countdown from './Countdown.svelte';

  /** Below a question in a room: how many people have answered, and the time until the vote closes. */
  const { view }: { view: PublicLessonView } = $props();
  const { answered, voters, isCounting, secondsLeft } = $derived(view.progress);
  const isAgain = $derived(view.phase === 'ask' && view.question?.round === 2);
</script>

<p class="row wrap loose number">
  <span class="soft">
    <Text value="{answered} of {voters} answered{isAgain ? ' again' : ''}" />
  </span>
  {#if view.phase === 'voted'}
    {#if !view.poll}<strong>Closed</strong>{/if}
  {:else if isCounting}
    <strong>
      <Countdown icon="clock" label="The vote closes in" seconds={secondsLeft} />
    </strong>
  {/if}
</p>
