<script lang="ts">
  import type { PresenterStatus, StepCommand } from '#features/workshop/lessons/commands.ts';
  import { isHarmlessStepCommand } from '#features/workshop/lessons/command-rules.ts';
  import ConfirmButton from '#ui/base/kit/ConfirmButton.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { LessonControls } from '#features/workshop/in-room/lesson-controls.svelte.ts';

  /** The steps that a lecturer can take now. A disabled button can be pressed: the press then says why it did nothing. */
  interface Props {
    readonly controls: LessonControls;
    readonly status: PresenterStatus;
    /** For a thumb: *Back* and the next step fill the last row. */
    readonly isLarge?: boolean;
  }
  const { controls, status, isLarge = false }: Props = $props();

  const labels: Partial<Record<StepCommand, string>> = {
    closeVote: 'Close the vote',
    askAgain: 'Ask again',
    showAgain: 'Show again slowly',
    skip: 'Skip',
    present: 'Return to now',
  };
  // A screen that shows the picture has that button beside it.
  const available = $derived(status.available.filter((type) => isLarge || type !== 'showAgain'));
  const { what, seconds } = $derived(status.again);
  const dispatch = (type: StepCommand) => void controls.dispatch({ type });
</script>

<div class="steps" class:large={isLarge} role="group" aria-label="Lead the lesson">
  <div class="others">
    {#if status.replaying}
      {@const { seconds, left } = status.replaying}
      <label class="row number">
        <Text value={left > 0 ? `Ready in about ${left} s` : 'Almost ready'} />
        <progress max={seconds + 1} value={seconds - left}></progress>
      </label>
    {/if}
    {#each available as type (type)}
      {#if type === 'playAgain'}
        {#key status.version.page}
          <ConfirmButton
            label={seconds > 0 ? `Play again (${seconds} s)` : 'Play again'}
            confirm={seconds > 0 ? `Restart the ${what}? About ${seconds} s` : 'Start it anew?'}
            disabled={!status.isSettled}
            onConfirm={() => dispatch(type)}
          />
        {/key}
      {:else}
        <button
          type="button"
          aria-disabled={!controls.isConnected ||
            (!status.isSettled && !isHarmlessStepCommand(type))}
          onclick={() => dispatch(type)}
        >
          <Text value={labels[type]} />
        </button>
      {/if}
    {/each}
  </div>
  <button type="button" aria-keyshortcuts="PageUp" onclick={() => dispatch('back')}>Back</button>
  {#if status.nextRefusal !== 'over'}
    <button
      class="primary next"
      type="button"
      aria-keyshortcuts="PageDown"
      aria-disabled={!controls.isConnected || status.nextRefusal !== null}
      onclick={() => dispatch('next')}
    >
      <Text value={status.next} />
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
