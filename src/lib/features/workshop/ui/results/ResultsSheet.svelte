<script lang="ts">
  import { withMentionsResolved } from '#features/workshop/lessons/lesson-run.ts';
  import type { WorkshopRoom } from '#features/workshop/in-room/workshop-room.ts';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import SaveNowButton from '#ui/screens/saved-run/SaveNowButton.svelte';
  import { SaveRunTask } from '#ui/screens/saved-run/save-run-task.svelte.ts';
  import { numberedQuestions } from './csv.ts';
  import { voterNameLookup, saveResultsCsv, saveWorkshop, type WorkshopResults } from './save.ts';

  /** The dialog in which a facilitator downloads a workshop's results. It may be open on the wall, so it shows no votes. */
  interface Props {
    readonly handle: WorkshopRoom;
    /** The results to save. They are read again at each button press. */
    readonly results: WorkshopResults;
    /** A reactive copy of `results.records`. */
    readonly records: WorkshopResults['records'];
    readonly isByName: boolean;
    readonly onByName: (isByName: boolean) => void;
    readonly onClose: () => void;
  }
  const { handle, results, records, isByName, onByName, onClose }: Props = $props();
  const questions = $derived(numberedQuestions(records));
  const announced = $derived(questions.filter((one) => one.isByName).length);
  const counted = (count: number): string => (count === 1 ? '1 question' : `${count} questions`);
  const saving = new SaveRunTask('Saved.');

  function saveFile() {
    const named = withMentionsResolved(results.records, voterNameLookup(handle, results.ballots));
    if (saving.isBusy) saving.cancel();
    else void saving.run((progress) => saveWorkshop(handle, named, progress));
  }
</script>

<Sheet title="Results" {onClose}>
  <section class="stack">
    <h3>By question</h3>
    <p class="soft">
      <Text
        value={questions.length > 0
          ? `The votes for each answer, and the right one, for ${counted(questions.length)} so far.`
          : 'Nobody has answered a question yet.'}
      />
    </p>
    <button
      type="button"
      disabled={questions.length === 0}
      onclick={() => saveResultsCsv(handle, results, 'question')}
    >
      <Text value="Save by question (CSV)" />
    </button>
  </section>
  <section class="stack">
    <h3>By person</h3>
    <p class="soft">
      <Text
        value={announced > 0
          ? `Who answered what, for the ${counted(announced)} that announced it.`
          : 'You get names only for questions that announce it on every screen. None has done so yet.'}
      />
    </p>
    <label class="checkable">
      <input
        type="checkbox"
        checked={isByName}
        onchange={({ currentTarget }) => onByName(currentTarget.checked)}
      />From the next question on, save answers by name, and tell everybody
    </label>
    <button
      type="button"
      disabled={announced === 0}
      onclick={() => saveResultsCsv(handle, results, 'person')}
    >
      <Text value="Save by person (CSV)" />
    </button>
  </section>
  <section class="stack">
    <h3>The workshop’s file</h3>
    <p class="soft" role="status">
      <Text
        value={saving.text ||
          'One web page with the questions, the votes and what happened. It opens without a server, and does not say who answered what.'}
      />
    </p>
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

  input {
    flex: none;
  }
</style>
