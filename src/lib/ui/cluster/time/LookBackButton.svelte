<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { getTimeTravel } from './time-travel-context.ts';

  /** Opens the time bar, and then turns into the button that closes it. Hidden in a saved run, whose bar stays open. */
  const current = getTimeTravel();
  const timeTravel = $derived(current());
  const { isBarOpen } = $derived(timeTravel);
  const wayBack = $derived(timeTravel.isOpen ? 'Back to live' : 'Show the log');
</script>

{#if !timeTravel.isSaved}
  <button
    class={isBarOpen && timeTravel.isOpen ? 'primary' : 'quiet'}
    type="button"
    onclick={() => (isBarOpen ? timeTravel.closeBar() : timeTravel.openBar())}
  >
    <Icon name={isBarOpen ? 'last' : 'first'} size={18} />
    <Text value={isBarOpen ? wayBack : 'Look back'} />
  </button>
{/if}

<style>
  button {
    gap: 6px;
    padding-inline: var(--s3);
    white-space: nowrap;
  }
</style>
