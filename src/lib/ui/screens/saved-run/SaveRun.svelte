<script lang="ts">
  import type { SavedRunHeader } from '#runtime/room/recording/saved-run-format.ts';
  import type { SaveRunOptions } from '#runtime/room/recording/saved-run.ts';
  import { SaveRunTask } from './save-run-task.svelte.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** Says whether the room is recorded, and saves the run. A facilitator saves all recordings, others only their own. */
  interface Props {
    readonly recorded: boolean;
    readonly isFacilitator: boolean;
    /** Saves the run, and resolves to the list of recordings that could not be included. */
    readonly onSave: (options: SaveRunOptions) => Promise<SavedRunHeader['missing']>;
  }
  const { recorded, isFacilitator, onSave }: Props = $props();

  let anonymous = $state(false);
  const saveTask = new SaveRunTask('Saved. To play it again, drop the file on the page “Rooms”.');

  function press() {
    if (saveTask.isBusy) saveTask.cancel();
    else void saveTask.run((progress) => onSave({ ...progress, anonymous }));
  }
</script>

{#if recorded}
  <p class="small">
    <Text
      value="Every tab records all that its replica takes in, writes and sends. A saved run can be
      played again, step by step.
      {!isFacilitator
        ? 'You save only your own replica’s recording. A facilitator can save those of all.'
        : ''}"
    />
  </p>
  <label class="small checkable">
    <input type="checkbox" bind:checked={anonymous} disabled={saveTask.isBusy} />
    Leave out names, values and the room’s code. The file then shows what was sent, but cannot be played
    again.
  </label>
  <button type="button" onclick={press}>
    {#if saveTask.isBusy}<Text value="Cancel" />{:else}<Icon name="disk" /><Text
        value="Save this run"
      />{/if}
  </button>
  <p class="small number" role="status"><Text value={saveTask.text} /></p>
{:else}
  <p class="small">The facilitator has switched off recording. Nothing is kept.</p>
{/if}
