<script lang="ts">
  import type { Desk, StepCommand } from '#features/workshop/lessons/commands.ts';
  import { isHarmless } from '#features/workshop/lessons/pace.ts';
  import ConfirmButton from '#ui/base/kit/ConfirmButton.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { Lead } from '#features/workshop/in-room/lead.svelte.ts';

  /** The steps that a lecturer can take now. A disabled button can be pressed: the press then says why it did nothing. */
  interface Props {
    readonly lead: Lead;
    readonly desk: Desk;
    /** For a thumb: *Back* and the next step fill the last row. */
    readonly isLarge?: boolean;
  }
  const { lead, desk, isLarge = false }: Props = $props();

  const labels: Partial<Record<StepCommand, string>> = {
    closeVote: 'Close the vote',
    askAgain: 'Ask again',
    showAgain: 'Show again slowly',
    skip: 'Skip',
    present: 'Return to now',
  };
  // A screen that shows the picture has that button beside it.
  const offers = $derived(desk.offers.filter((type) => isLarge || type !== 'showAgain'));
  const { what, seconds } = $derived(desk.again);
  const give = (type: StepCommand) => void lead.give({ type });
</script>

<div class="steps" class:large={isLarge} role="group" aria-label="Lead the lesson">
  <div class="others">
    {#if desk.replaying}
      {@const { seconds, left } = desk.replaying}
      <label class="row number">
        <Text value={left > 0 ? `Ready in about ${left} s` : 'Almost ready'} />
        <progress max={seconds + 1} value={seconds - left}></progress>
      </label>
    {/if}
    {#each offers as type (type)}
      {#if type === 'playAgain'}
        {#key desk.seen.page}
          <ConfirmButton
            label={seconds > 0 ? `Play again (${seconds} s)` : 'Play again'}
            confirm={seconds > 0 ? `Restart the ${what}? About ${seconds} s` : 'Start it anew?'}
            disabled={!desk.isSettled}
            onConfirm={() => give(type)}
          />
        {/key}
      {:else}
        <button
          type="button"
          aria-disabled={!lead.isConnected || (!desk.isSettled && !isHarmless(type))}
          onclick={() => give(type)}
        >
          <Text value={labels[type]} />
        </button>
      {/if}
    {/each}
  </div>
  <button type="button" aria-keyshortcuts="PageUp" onclick={() => give('back')}>Back</button>
  {#if desk.wait !== 'over'}
    <button
      class="primary next"
      type="button"
      aria-keyshortcuts="PageDown"
      aria-disabled={!lead.isConnected || desk.wait !== null}
      onclick={() => give('next')}
    >
      <Text value={desk.next} />
    </button>
  {/if}
</div>

<style>
  .steps,
  .others {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
    justify-content: end;
  }

  .steps {
    margin-left: auto;
  }

  progress {
    width: 5em;
  }

  .large {
    display: grid;
    grid-template-columns: 1fr 3fr;
    margin: 0;
  }

  /* Its height stays, so that the row below does not move under the thumb. */
  .large .others {
    grid-column: 1 / -1;
    min-height: var(--touch);
  }

  .large .others > :global(*) {
    flex: 1;
    padding-inline: var(--s2);
  }

  .large .next {
    min-height: 4.5rem;
    font-size: var(--t-l);
    line-height: 1.2;
    white-space: normal;
  }
</style>
