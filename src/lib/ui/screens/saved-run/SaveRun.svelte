<script lang="ts">
  import type { RunLine } from '#runtime/room/recording/lines.ts';
  import type { SaveOptions } from '#runtime/room/recording/saved-run.ts';
  import { Saving } from './saving.svelte.ts';
  import Icon from '#ui/base/kit/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** Says whether the room is recorded, and saves recordings: all for a facilitator, else the own one. */
  interface Props {
    readonly recorded: boolean;
    readonly isFacilitator: boolean;
    /** Resolves to the recordings that are missing. */
    readonly onSave: (options: SaveOptions) => Promise<RunLine['missing']>;
  }
  const { recorded, isFacilitator, onSave }: Props = $props();

  let anonymous = $state(false);
  const saving = new Saving('Saved. To play it again, drop the file on the page “Rooms”.');

  function press() {
    if (saving.isBusy) saving.cancel();
    else void saving.run((progress) => onSave({ ...progress, anonymous }));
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
    <input type="checkbox" bind:checked={anonymous} disabled={saving.isBusy} />
    Leave out names, values and the room’s code. The file then shows what was sent, but cannot be played
    again.
  </label>
  <button type="button" onclick={press}>
    {#if saving.isBusy}<Text value="Cancel" />{:else}<Icon name="disk" /><Text
        value="Save this run"
      />{/if}
  </button>
  <p class="small number" role="status"><Text value={saving.text} /></p>
{:else}
  <p class="small">The facilitator has switched off recording. Nothing is kept.</p>
{/if}
