<script lang="ts">
  import type { SavedRun, SaveRunOptions } from '#runtime/saved-run/saved-run.ts';
  import { SaveRunTask } from './save-run-task.svelte.ts';
  import SaveNowButton from './SaveNowButton.svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import { SheetDraft } from '#ui/base/kit/overlays/sheet-draft.svelte.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** Says whether the room is recorded, and saves the run. A facilitator saves all recordings, others only their own. */
  interface Props {
    readonly recorded: boolean;
    /** Whether there is a run to save, also if recording has stopped. */
    readonly isRunKept: boolean;
    readonly isFacilitator: boolean;
    readonly onSave: (options: SaveRunOptions) => Promise<SavedRun>;
  }
  const { recorded, isRunKept, isFacilitator, onSave }: Props = $props();

  const draft = new SheetDraft('save-run', () => ({ anonymous: false }));
  const { anonymous } = $derived(draft.fields);
  const saveTask = new SaveRunTask('Saved. To play it again, drop the file on the page “Rooms”.');

  function press() {
    if (saveTask.isBusy) saveTask.cancel();
    else void saveTask.run((progress) => onSave({ ...progress, anonymous }));
  }
</script>

{#if recorded || isRunKept}
  {#if !recorded}
    <p class="small"><strong>Recording has stopped. The run up to then is kept.</strong></p>
  {/if}
  <p class="small">
    <Text
      value="A saved run shows what this screen has shown, without what is hidden. It also has the
      replicas’ recordings, which can be played again step by step.
      {!isFacilitator
        ? 'You save only your own replica’s recording. A facilitator can save those of all.'
        : ''}"
    />
  </p>
  <label class="small checkable">
    <input
      type="checkbox"
      bind:checked={() => anonymous, (isTicked) => draft.change({ anonymous: isTicked })}
      disabled={saveTask.isBusy}
    />
    Leave out names, values and the room’s code. The file can be watched, but not replayed.
  </label>
  <button type="button" onclick={press}>
    {#if saveTask.isBusy}
      <Text value="Cancel" />
    {:else}
      <Icon name="disk" /><Text value="Save this run" />
    {/if}
  </button>
  <SaveNowButton task={saveTask} />
  <p class="small number" role="status"><Text value={saveTask.text} /></p>
{:else}
  <p class="small">The facilitator has switched off recording. Nothing is kept.</p>
{/if}
