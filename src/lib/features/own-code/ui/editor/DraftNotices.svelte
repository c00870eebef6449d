<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { CodeDraft } from './draft.svelte.ts';
  import { downloadText } from './file-io.ts';

  /** Warns if the text is untrusted or is not saved. It also keeps `draft` in sync with the browser's other tabs. */
  interface Props {
    readonly draft: CodeDraft;
    readonly fileName: string;
  }
  const { draft, fileName }: Props = $props();
</script>

<svelte:window
  onstorage={() => draft.syncFromStorage()}
  onbeforeunload={(event) => draft.isSaved || event.preventDefault()}
/>

{#if draft.isPreviewing || draft.isForeign}
  <div class="row wrap spread small wash-unknown">
    <p role="status">
      <strong>
        <Text value="This text came from a {draft.isPreviewing ? 'link' : 'link or a file'}." />
      </strong>
      <Text
        value="{draft.isForeign ? 'It runs only when you press a button.' : ''}
        {draft.isPreviewing ? 'Your own text is kept.' : ''}"
      />
    </p>
    {#if draft.isPreviewing}
      <button class="compact" type="button" onclick={() => draft.endPreview()}>
        Back to my text
      </button>
    {/if}
  </div>
{/if}

{#if !draft.isSaved}
  <div class="row wrap spread small wash-fail">
    <p role="alert">
      <strong>This browser does not save your text.</strong> Its storage is full or switched off.
      Download the file before you close this tab.
    </p>
    <button class="compact" type="button" onclick={() => downloadText(draft.source, fileName)}>
      Download
    </button>
  </div>
{/if}

<style>
  div {
    padding: var(--s2) var(--s3);
    color: var(--ink);
  }

  p {
    flex: 1 1 16em;
  }
</style>
