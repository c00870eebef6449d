<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { Draft } from './draft.svelte.ts';
  import { downloadText } from './files.ts';

  /** Says if the text is a stranger's or is not saved. It also keeps `draft` in step with the browser's other tabs. */
  interface Props {
    readonly draft: Draft;
    readonly fileName: string;
  }
  const { draft, fileName }: Props = $props();
</script>

<svelte:window
  onstorage={() => draft.follow()}
  onbeforeunload={(event) => draft.isSaved || event.preventDefault()}
/>

{#if draft.isVisiting || draft.isForeign}
  <div class="row wrap spread small wash-unknown">
    <p role="status">
      <strong>
        <Text value="This text came from a {draft.isVisiting ? 'link' : 'link or a file'}." />
      </strong>
      <Text
        value="{draft.isForeign ? 'It runs only when you press a button.' : ''}
        {draft.isVisiting ? 'Your own text is kept.' : ''}"
      />
    </p>
    {#if draft.isVisiting}
      <button class="compact" type="button" onclick={() => draft.endVisit()}>
        Back to my text
      </button>
    {/if}
  </div>
{/if}

{#if !draft.isSaved}
  <div class="row wrap spread small wash-fail">
    <p role="alert">
      <strong>This browser does not save your text.</strong> Its storage is full or switched off. Download
      the file before you close this tab.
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
