<!-- @component The fields of the open message, with the person's edit beside them. The word comes first. -->
<script lang="ts">
  import type { FieldPath } from '#protocols/shared/checking/desk-act.ts';
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import { lunchKey } from '#protocols/shared/contract/service/lunch.ts';
  import { previewEdit, type Change, type Editor } from '#runtime/desk/edit.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import LieValue from '#ui/cluster/lies/told/LieValue.svelte';
  import FieldRows from '#ui/cluster/message/FieldRows.svelte';
  import FieldValue from '#ui/cluster/message/FieldValue.svelte';
  import { commandOf, partAt, type Field } from '#ui/cluster/message/fields.ts';
  import { batchLabelOf, type MessageReader } from '#ui/cluster/message/message-text.ts';
  import FieldEditor from './FieldEditor.svelte';
  import WordInput from './WordInput.svelte';
  import { changeAt, type Draft, type OpenedMessage, type Preview } from './draft.ts';

  interface Props {
    readonly opened: OpenedMessage;
    readonly fields: readonly Field[];
    readonly reader: MessageReader;
    /** The title of the original's column. */
    readonly title: string;
    /** `null` if the person cannot edit the message. */
    readonly edit: {
      readonly editor: Editor;
      readonly draft: Draft;
      readonly preview: Preview;
      readonly wordPath: FieldPath | null;
      readonly members: readonly ReplicaId[];
    } | null;
    readonly onChange: (path: FieldPath, change: Change | null) => void;
  }
  const { opened, fields, reader, title, edit, onChange }: Props = $props();

  const editor = $derived(edit?.editor);
  const allows = (change: Change) => !!editor && previewEdit(opened, [change], editor).ok;
</script>

{#snippet controls(field: Field)}
  {#if edit}
    {const { draft, preview, members } = $derived(edit)}
    <FieldEditor {field} {draft} {preview} {members} {reader} {allows} {onChange} />
  {/if}
{/snippet}

<div class="fields small">
  {#if edit}
    <p class="columns">
      <span></span><strong class="ellipsis"><Text value={title} /></strong><strong>
        Your edit
      </strong>
    </p>
    {#if edit.wordPath}
      {const path = $derived(edit.wordPath)}
      {const command = $derived(commandOf(partAt(opened.message, path)))}
      <p class="columns">
        <span class="soft" translate="no">{lunchKey}</span>
        <span>
          {#if command}
            <FieldValue content={command} {reader} isBrief />
          {:else}
            <LieValue version={batchLabelOf({})} />
          {/if}
        </span>
        <WordInput label="Your word" {path} change={changeAt(edit.draft, path)} {onChange} />
      </p>
    {/if}
  {/if}
  <FieldRows {fields} {reader} editor={edit ? controls : undefined} />
</div>

<style>
  .fields {
    display: grid;
    gap: 2px;
  }

  .columns {
    display: grid;
    grid-template-columns: var(--field-name-width) repeat(2, minmax(0, 1fr));
    gap: var(--s2);
    align-items: center;
  }

  .fields :global(:is(input:not([type='checkbox']), select)) {
    min-height: var(--field-height);
    padding: 0 var(--s2);
    text-overflow: ellipsis;
  }

  @media (--not-phone) {
    .fields :global(:is(input, select)) {
      font-size: var(--t-s);
    }
  }

  .fields :global(.changed) {
    font-weight: var(--semibold);
    border-color: var(--ink);
    box-shadow: inset 0 0 0 1px var(--ink);
  }
</style>
