<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { CodeDraft } from './draft.svelte.ts';

  /** Warns if the text is untrusted. */
  const { draft }: { readonly draft: CodeDraft } = $props();
</script>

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

<style>
  div {
    padding: var(--s2) var(--s3);
    color: var(--ink);
  }

  p {
    flex: 1 1 16em;
  }
</style>
