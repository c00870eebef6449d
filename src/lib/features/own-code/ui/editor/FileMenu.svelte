<script lang="ts">
  import type { CodeDraft } from './draft.svelte.ts';
  import DraftHistorySheet from './DraftHistorySheet.svelte';
  import { downloadText } from './file-io.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Menu from '#ui/base/kit/overlays/Menu.svelte';

  /** The menu *File*: share, download or open a file, or restore an earlier text. */
  interface Props {
    readonly draft: CodeDraft;
    readonly fileName: string;
    /** The `.d.ts` file that users can download for an external editor. */
    readonly types: { readonly name: string; readonly text: string };
    readonly onLink: () => void;
    readonly onFile: (file: File) => void;
  }
  const { draft, fileName, types, onLink, onFile }: Props = $props();
  let showsEarlier = $state(false);
  let chooser: HTMLInputElement;

  function onchange() {
    const [file] = chooser.files ?? [];
    if (file) onFile(file);
    // Reset the input, so that the same file can be opened again after a change in another editor.
    chooser.value = '';
  }
</script>

<Menu label="File" icon="menu">
  <button type="button" onclick={onLink}><Icon name="link" />Share a link</button>
  <button type="button" onclick={() => downloadText(draft.source, fileName)}>
    <Icon name="disk" />Download the file
  </button>
  <button type="button" onclick={() => chooser.click()}><Icon name="open" />Open a file</button>
  <button type="button" onclick={() => (showsEarlier = true)}>
    <Icon name="clock" />Earlier texts
  </button>
  <button type="button" onclick={() => downloadText(types.text, types.name)}>
    <Icon name="book" />Download types for your own editor
  </button>
</Menu>
<input type="file" hidden bind:this={chooser} {onchange} />

{#if showsEarlier}<DraftHistorySheet {draft} onClose={() => (showsEarlier = false)} />{/if}
