<script lang="ts">
  import {
    isHarmlessStepCommand,
    type PresenterStatus,
    type StepCommand,
  } from '#features/workshop/lessons/runner/commands.ts';
  import ConfirmButton from '#ui/base/kit/controls/ConfirmButton.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { LessonControls } from '#features/workshop/in-room/lesson-controls.svelte.ts';

  /** What a lecturer can do now besides *Back* and *Next*: in the menu of a slide, and on the remote. */
  const { controls, status }: { controls: LessonControls; status: PresenterStatus } = $props();

  const labels: Partial<Record<StepCommand, string>> = {
    closeVote: 'Close the vote',
    askAgain: 'Ask again',
    showAgain: 'Show again slowly',
    tryAgain: 'Try again',
    skip: 'Skip',
    present: 'Return to now',
  };
  const { what, seconds } = $derived(status.again);
  const dispatch = (type: StepCommand) => void controls.dispatch({ type });
</script>

{#each status.available as type (type)}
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
      aria-disabled={!controls.isConnected || (!status.isSettled && !isHarmlessStepCommand(type))}
      onclick={() => dispatch(type)}
    >
      <Text value={labels[type]} />
    </button>
  {/if}
{/each}
