<script lang="ts">
  import type { WorkshopResults } from '#features/workshop/in-room/earlier-workshops.ts';
  import type { LessonControls } from '#features/workshop/in-room/lesson-controls.svelte.ts';
  import type { WorkshopController } from '#features/workshop/in-room/workshop-controller.ts';
  import OptionCheckbox from '#features/workshop/ui/lessons/room/OptionCheckbox.svelte';
  import type { WorkshopRoom } from '#features/workshop/in-room/workshop-room.ts';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import SaveNowButton from '#ui/screens/saved-run/SaveNowButton.svelte';
  import { SaveRunTask } from '#ui/screens/saved-run/save-run-task.svelte.ts';
  import { numberedQuestions } from './csv.ts';
  import NamesCheckbox from './NamesCheckbox.svelte';
  import { voterNameLookup, saveResultsCsv, saveWorkshop } from './save.ts';

  /** The dialog in which a facilitator downloads a workshop's results. It may be open on the wall, so it shows no votes. */
  interface Props {
    readonly handle: WorkshopRoom;
    readonly controller: WorkshopController;
    readonly controls: LessonControls;
    /** A reactive copy of `controller.records`. */
    readonly records: WorkshopResults['records'];
    readonly onClose: () => void;
  }
  const { handle, controller, controls, records: latest, onClose }: Props = $props();
  const { earlierWorkshops } = $derived(controller);
  /** The index of the earlier workshop whose results are chosen; `null` for the latest workshop. */
  let earlier = $state<number | null>(null);
  /** Reads the results at each press, because somebody may have voted or been removed meanwhile. */
  const chosenResults = (): WorkshopResults =>
    earlier === null ? controller : earlierWorkshops.resultsOf(earlier);
  const records = $derived(earlier === null ? latest : chosenResults().records);
  const timeFormat = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'short' });
  const questions = $derived(numberedQuestions(records));
  const announced = $derived(questions.filter((one) => one.isByName).length);
  const counted = (count: number): string => (count === 1 ? '1 question' : `${count} questions`);
  const saving = new SaveRunTask('Saved.');
  let hasNames = $state(false);

  function saveFile() {
    const results = chosenResults();
    const nameOf = hasNames ? voterNameLookup(handle, results.ballots) : null;
    if (saving.isBusy) saving.cancel();
    else
      void saving.run((progress) => saveWorkshop(handle, results.records, { ...progress, nameOf }));
  }
</script>

<Sheet title="Results" {onClose}>
  {#if earlierWorkshops.replacedAt.length > 0}
    <label class="stack tight">
      <Text value="Workshop" />
      <select bind:value={earlier}>
        <option value={null}>The latest</option>
        {#each earlierWorkshops.replacedAt as at, index (index)}
          <option value={index} translate="no">{index + 1}: until {timeFormat.format(at)}</option>
        {/each}
      </select>
    </label>
  {/if}
  <section class="stack">
    <h3>By question</h3>
    <p class="soft">
      <Text
        value={
          questions.length > 0
            ? `The votes for each answer, and the right one, for ${counted(questions.length)} so far.`
            : 'Nobody has answered a question yet.'
        }
      />
    </p>
    <button
      type="button"
      disabled={questions.length === 0}
      onclick={() => saveResultsCsv(handle, chosenResults(), 'question')}
    >
      <Text value="Save by question (CSV)" />
    </button>
  </section>
  <section class="stack">
    <h3>By person</h3>
    <p class="soft">
      <Text
        value={
          announced > 0
            ? `Who answered what, for the ${counted(announced)} that announced it.`
            : 'You get names only for questions that announce it on every screen. None has done so yet.'
        }
      />
    </p>
    <OptionCheckbox
      {controls}
      option="isByName"
      label="From the next question on, save answers by name, and tell everybody"
    />
    <button
      type="button"
      disabled={announced === 0}
      onclick={() => saveResultsCsv(handle, chosenResults(), 'person')}
    >
      <Text value="Save by person (CSV)" />
    </button>
  </section>
  <section class="stack">
    <h3>The workshop’s file</h3>
    <p class="soft" role="status">
      <Text
        value={
          saving.text ||
          'One web page with the questions, the votes and what happened. It opens without a server, and does not say who answered what.'
        }
      />
    </p>
    <NamesCheckbox bind:checked={hasNames} disabled={saving.isBusy} />
    <button type="button" disabled={records.length === 0} onclick={saveFile}>
      <Text value={saving.isBusy ? 'Cancel' : 'Save the workshop'} />
    </button>
    <SaveNowButton task={saving} />
  </section>
</Sheet>

<style>
  button {
    justify-self: start;
    align-self: start;
  }
</style>
