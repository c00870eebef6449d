<script lang="ts">
  import { sourceCharactersMax } from '#protocols/shared/contract/sandbox.ts';
  import type { RoomFilesState, RoomFiles } from '#runtime/room/files/room-files.ts';
  import {
    fileOfDraft,
    sampleFileChoice,
    type StudentDraft,
  } from '#runtime/room/files/seat-file.ts';
  import { CodeDraft } from '#features/own-code/ui/editor/draft.svelte.ts';
  import Disclosure from '#ui/base/kit/layout/Disclosure.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import { raftDraftName } from './student-draft.ts';
  import FileOffer from './FileOffer.svelte';
  import FileSheetLoader from './FileSheetLoader.svelte';
  import OpenFileButton from './OpenFileButton.svelte';
  import ConsoleOutput from './ConsoleOutput.svelte';
  import {
    fileAsChecked,
    formatLineCount,
    fileOriginLabels,
    unpassedStagesWarning,
  } from './file-text.ts';

  /** Which file this seat runs, how to change it, and what it prints. */
  interface Props {
    readonly files: RoomFiles;
    readonly filesState: RoomFilesState;
    /** Why the replica has stopped; `null` if it has not. */
    readonly halt: { readonly why: string; readonly line?: number } | null;
    readonly seats: readonly SeatView[];
    /** Whether this member has a replica now. If not, the chosen file applies to a later epoch. */
    readonly isSeated: boolean;
    readonly isBot: boolean;
    readonly offeredBy: string;
  }
  const { files, filesState, halt, seats, isSeated, isBot, offeredBy }: Props = $props();
  const { file, draft, offer, prints } = $derived(filesState);
  const name = $derived(fileOriginLabels[file.origin].mine);
  const isOffered = $derived(offer !== null && offer.source !== file.source);
  const isDraft = $derived(draft !== null && draft.source === file.source);
  const warning = $derived(unpassedStagesWarning(fileAsChecked(file, draft)));
  const isDraftWaiting = $derived(!isDraft && draft && draft.source.length <= sourceCharactersMax);

  let isEditing = $state(false);

  function useDraft(chosen: StudentDraft) {
    new CodeDraft(raftDraftName, '').allowRun();
    files.choose(fileOfDraft(chosen));
  }
</script>

<Disclosure look="card" title="My file" summary={isOffered ? 'a file is offered' : name} isOpen>
  <div class="stack small" role="group" aria-label="My file">
    {#if offer && isOffered}
      {#key offer.source}
        <FileOffer
          source={offer.source}
          {offeredBy}
          onAccept={(source) => files.choose({ origin: 'offered', source, passed: [] })}
        />
      {/key}
    {/if}
    <p role="status">
      <Text value={isSeated ? 'Your replica runs' : 'With a seat, your replica will run'} />
      <strong><Text value={name} /></strong><Text
        value={file.source === null ? '.' : `, ${formatLineCount(file.source)}.`}
      />
      {#if warning !== ''}
        <span class="tone-unknown"><Text value={warning} /></span>
      {/if}
      {#if isDraftWaiting && draft?.isForeign}
        <Text value="Your draft came from a link or a file, so it runs only if you choose it." />
      {:else if isDraftWaiting && file.origin === 'draft'}
        <strong>You have edited it since.</strong>
      {/if}
    </p>
    <div class="row wrap tight">
      {#if !isBot}
        <button class="compact" type="button" onclick={() => (isEditing = true)}>
          <Text value={halt?.line ? `Edit line ${halt.line}` : 'Edit'} />
        </button>
      {/if}
      {#if draft && isDraftWaiting}
        <button class="compact" type="button" onclick={() => useDraft(draft)}>Use my draft</button>
      {/if}
      <OpenFileButton
        label="Open a file"
        onOpen={(source) => files.choose({ origin: 'opened', source, passed: [] })}
      />
      {#if file.origin !== 'sample'}
        <button class="compact" type="button" onclick={() => files.choose(sampleFileChoice)}>
          Use the sample
        </button>
      {/if}
    </div>
    {#if isSeated}
      <p class="soft">Another file keeps the log, and begins a new term.</p>
      {#if file.origin !== 'sample'}<ConsoleOutput {prints} {seats} />{/if}
    {/if}
  </div>
</Disclosure>

{#if isEditing}
  <FileSheetLoader {files} {file} {halt} {isSeated} onClose={() => (isEditing = false)} />
{/if}

<style>
  .stack {
    grid-template-columns: minmax(0, 1fr);
  }
</style>
