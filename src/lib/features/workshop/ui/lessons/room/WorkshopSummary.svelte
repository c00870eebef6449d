<script lang="ts">
  import type { Snippet } from 'svelte';
  import SaveNowButton from '#ui/screens/saved-run/SaveNowButton.svelte';
  import { SaveRunTask } from '#ui/screens/saved-run/save-run-task.svelte.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { RoomLessons } from '#features/workshop/in-room/room-lessons.svelte.ts';
  import NamesCheckbox from '#features/workshop/ui/results/NamesCheckbox.svelte';
  import SlideLayout from '#ui/cluster/stage/SlideLayout.svelte';
  import Verdicts from '../slide/Verdicts.svelte';

  /** The end of a workshop: its counts and verdicts, and a button to save its file. On a wall, that button is under *Results*. */
  interface Props extends Record<'notes' | 'foot', Snippet> {
    readonly lessons: RoomLessons;
    readonly isWall: boolean;
  }
  const { lessons, isWall, notes, foot }: Props = $props();
  const { summary, past, handle } = $derived(lessons);
  const saving = new SaveRunTask('Saved.');
  let hasNames = $state(false);
  const recordings = $derived(handle.room.isFacilitator ? 'the recording' : 'your own recording');

  function press() {
    if (saving.isBusy) saving.cancel();
    else
      void saving.run(async (progress) => {
        const { saveWorkshop } = await import('#features/workshop/ui/results/save.ts');
        return saveWorkshop(handle, lessons.pastWithScenes, {
          ...progress,
          nameOf: hasNames ? lessons.nameOf : null,
        });
      });
  }
</script>

<SlideLayout {isWall} {notes} {foot}>
  {#snippet head()}<h1>What we found out</h1>{/snippet}
  <Verdicts {summary} {isWall} />
  {#snippet caption()}
    {#if isWall}
      <h2>What surprised you?</h2>
    {:else if past.length > 0}
      <div class="row wrap">
        <p role="status">
          <Text
            value={
              saving.text ||
              `What surprised you? One file has the predictions, the results and ${recordings}.`
            }
          />
        </p>
        <NamesCheckbox bind:checked={hasNames} disabled={saving.isBusy} />
        <button class="primary" type="button" onclick={press}>
          <Text value={saving.isBusy ? 'Cancel' : 'Save the workshop'} />
        </button>
        <SaveNowButton task={saving} />
      </div>
    {/if}
  {/snippet}
</SlideLayout>

<style>
  h2 {
    font-size: 1.55em;
  }

  .row {
    gap: 0.5em;
  }

  .row p {
    flex: 1 1 20em;
  }
</style>
