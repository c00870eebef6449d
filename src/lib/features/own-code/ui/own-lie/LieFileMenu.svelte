<script lang="ts">
  import type { CodeDraft } from '#features/own-code/ui/editor/draft.svelte.ts';
  import FileMenu from '#features/own-code/ui/editor/FileMenu.svelte';
  import { readSourceFile } from '#features/own-code/ui/editor/file-io.ts';
  import { getShareUrl } from '#ui/base/addresses/site-address-context.ts';
  import CopyField from '#ui/base/kit/controls/CopyField.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { lieLink, type LieLinkPayload } from './lie-link.ts';

  /** The *File* menu of the lie editor, with its dialog for sharing a link. */
  interface Props {
    readonly draft: CodeDraft;
    readonly about: Omit<LieLinkPayload, 'source'>;
    readonly declarations: string;
  }
  const { draft, about, declarations }: Props = $props();
  const shareUrl = getShareUrl();
  let showsLink = $state(false);
  let problem = $state('');

  async function onFile(file: File) {
    try {
      draft.replace(await readSourceFile(file), 'foreign');
    } catch (error) {
      problem = (error as Error).message;
    }
  }
</script>

<FileMenu
  {draft}
  fileName="lie.ts"
  types={{ name: 'synod-lie.d.ts', text: declarations }}
  onLink={() => (showsLink = true)}
  {onFile}
/>

{#if showsLink}
  {const link = $derived(lieLink({ ...about, source: draft.source }))}
  <Sheet title="Share a link" onClose={() => (showsLink = false)}>
    {#if link}
      <p>
        The link contains your text as it is now. No server stores it. The text runs only when its
        reader presses a button.
      </p>
      <CopyField label="Link to this lie" text={shareUrl(link)} />
    {:else}
      <p role="alert">This text is too long for a link. Download the file, and send that.</p>
    {/if}
  </Sheet>
{:else if problem !== ''}
  <Sheet title="The file cannot be opened" onClose={() => (problem = '')}>
    <p role="alert"><Text value="{problem} Your text is unchanged." /></p>
  </Sheet>
{/if}
