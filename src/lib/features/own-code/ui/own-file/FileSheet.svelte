<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { sourceCharactersMax } from '#protocols/shared/contract/sandbox.ts';
  import declarations from '#protocols/own/api.d.ts?raw';
  import { sampleSource } from '#protocols/own/sample.ts';
  import { formatThousands } from '#runtime/budget/limits.ts';
  import type { RoomFiles } from '#runtime/room/files/room-files.ts';
  import { fileOfDraft, type ChosenFile } from '#runtime/room/files/seat-file.ts';
  import CodeEditor from '#features/own-code/ui/editor/CodeEditor.svelte';
  import { CodeDraft } from '#features/own-code/ui/editor/draft.svelte.ts';
  import DraftNotices from '#features/own-code/ui/editor/DraftNotices.svelte';
  import type { LineMark } from '#features/own-code/ui/editor/line-mark.ts';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { raftDraftName, studentDraft } from './student-draft.ts';
  import { fileOriginLabels } from './file-text.ts';

  /**
   * The editor in a sheet over a room, while the replica keeps running. It edits the same draft as the page *Write
   * code*.
   */
  interface Props {
    readonly files: RoomFiles;
    /** The file that this seat's replica runs. */
    readonly file: ChosenFile;
    readonly halt: { readonly why: string; readonly line?: number } | null;
    readonly isSeated: boolean;
    readonly onClose: () => void;
  }
  const { files, file, halt, isSeated, onClose }: Props = $props();

  const draft = new CodeDraft(raftDraftName, '');
  const running = $derived(file.source ?? sampleSource);
  /** The text of the seat's file, while the editor shows it instead of the draft. The first edit makes it the draft. */
  let other = $state(untrack(() => (beginsWithDraft() ? null : running)));
  const source = $derived(other ?? draft.source);
  const isLong = $derived(source.length > sourceCharactersMax);
  const isForeign = $derived(other === null && draft.isForeign);

  // Derive the marks from primitive values. The props are new objects at each render, and new marks scroll the editor.
  const line = $derived(source === running ? halt?.line : undefined);
  const note = $derived(halt?.why.replace(/^Line \d+: /, '') ?? '');
  const marks = $derived<LineMark[]>(line ? [{ line, kind: 'error', note }] : []);

  function beginsWithDraft(): boolean {
    if (file.origin === 'sample') return draft.source !== '';
    return file.origin === 'draft' || running === draft.source;
  }

  function edit(text: string) {
    if (other === null) draft.edit(text);
    else draft.replace(text, 'own');
    other = null;
  }

  function use() {
    if (isLong) return;
    if (other === null) {
      draft.allowRun();
      files.choose(fileOfDraft({ passed: [], ...studentDraft(), source }));
    } else files.choose(file);
    onClose();
  }

  onMount(() => () => void files.readDraft());
</script>

<Sheet title="My file" {onClose} full>
  <div class="sheet">
    {#if other === null}
      <DraftNotices {draft} />
    {:else}
      <div class="row wrap spread small">
        <p>
          <Text
            value="This is {fileOriginLabels[file.origin].mine}. An edit makes it your draft.
            {draft.source === ''
              ? ''
              : '“Write code” keeps your present draft among its earlier texts.'}"
          />
        </p>
        {#if draft.source !== ''}
          <button class="compact" type="button" onclick={() => (other = null)}>
            Edit my draft
          </button>
        {/if}
      </div>
    {/if}
    <div class="editor surface">
      <CodeEditor
        {source}
        {marks}
        label="Your Raft"
        declarations={isForeign ? null : declarations}
        onChange={edit}
        onRun={use}
      />
    </div>
    <div class="row wrap">
      <button class="primary" type="button" disabled={isLong} onclick={use}>
        <Text value={isSeated ? 'Restart with this text' : 'Use this text'} />
      </button>
      <a class="button" href="#/code" target="_blank" rel="noopener">Check in a new tab</a>
      <p class="small soft" role="status">
        {#if isLong}
          <Text value="A file may have {formatThousands(sourceCharactersMax)} characters." />
        {:else if isSeated}
          <Text value={halt ? 'Your replica has stopped.' : 'Your replica runs on meanwhile.'} />
        {/if}
      </p>
    </div>
  </div>
</Sheet>

<style>
  .sheet {
    display: flex;
    flex-direction: column;
    gap: var(--s2);
    min-height: 0;
  }

  .editor {
    flex: 1;
    min-height: 0;
    overflow: hidden;
  }
</style>
