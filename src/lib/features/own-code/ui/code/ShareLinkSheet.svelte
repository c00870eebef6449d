<script lang="ts">
  import { codeLink, type CodeLinkPayload } from '#features/own-code/judge/code-link.ts';
  import { getShareUrl } from '#ui/base/addresses/site-address-context.ts';
  import CopyField from '#ui/base/kit/controls/CopyField.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** A dialog with a link that shares the student's file, or one run of that file. */
  interface Props {
    readonly code: CodeLinkPayload;
    readonly onClose: () => void;
  }
  const { code, onClose }: Props = $props();
  const shareUrl = getShareUrl();
  const link = $derived(codeLink(code));
</script>

<Sheet title="Share a link" {onClose}>
  {#if link}
    <p>
      <Text
        value="{code.run
          ? 'The link contains this run, and the text that played it.'
          : 'The link contains your text as it is now, and the stage.'}
        No server stores it. The text runs only when its reader presses a button."
      />
    </p>
    <CopyField label={code.run ? 'Link to this run' : 'Link to this file'} text={shareUrl(link)} />
  {:else}
    <p role="alert">This text is too long for a link. Download the file, and send that.</p>
  {/if}
</Sheet>
