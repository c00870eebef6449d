<script lang="ts">
  import type { Attachment } from 'svelte/attachments';
  import { isLocalhostUrl } from '#ui/base/addresses/addresses.ts';
  import CopyField from '#ui/base/kit/CopyField.svelte';
  import Icon from '#ui/base/kit/Icon.svelte';
  import QrCode from '#ui/base/kit/QrCode.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** The room code and its QR code, readable from the back of a room. A tap enlarges the QR code to the full screen. */
  interface Props {
    readonly code: string;
    readonly url: string;
    /** The link for another tab of this browser. Default: the invite link. */
    readonly tabUrl?: string;
    /** For a projector: hides the link to copy. */
    readonly bare?: boolean;
  }
  const { code, url, tabUrl = url, bare = false }: Props = $props();
  let full = $state(false);
  const spoken = $derived([...code].join(' '));

  const modal: Attachment<HTMLDialogElement> = (dialog) => {
    dialog.showModal();
    return () => dialog.close();
  };
</script>

{#snippet giant()}
  <span translate="no" class="code" role="img" aria-label="Room code {spoken}">
    {code.slice(0, 3)}<i></i>{code.slice(3)}
  </span>
{/snippet}

<div class="invite stack loose">
  {@render giant()}
  <button
    class="qr"
    type="button"
    aria-label="Show the QR code on the whole screen"
    onclick={() => (full = true)}
  >
    <QrCode text={url} label="QR code of {url}" />
  </button>
  {#if isLocalhostUrl(url)}
    <p class="small">
      <Text value="Other devices cannot open this link, because you opened this page as" />
      <span translate="no">
        {new URL(url).hostname}
      </span><Text
        value=". Open it at this machine’s network address instead, and start the room there."
      />
    </p>
  {/if}
  {#if !bare}
    <CopyField text={url} label="Invite link" />
    <a class="button quiet" href={tabUrl} target="_blank" rel="noopener">
      <Icon name="open" />Open another replica in a new tab
    </a>
  {/if}
</div>

{#if full}
  <dialog {@attach modal} aria-label="Invitation" onclose={() => (full = false)}>
    <button type="button" aria-label="Close" onclick={() => (full = false)}>
      <span class="big"><QrCode text={url} label="QR code of {url}" /></span>
      {@render giant()}
      <span translate="no" class="mono url">{url}</span>
    </button>
  </dialog>
{/if}

<style>
  .invite {
    container-type: inline-size;
  }

  .code {
    font: var(--bold) clamp(2.5rem, 17cqi, min(7rem, 16dvh)) / 1 var(--mono);
    letter-spacing: 0.04em;
    text-align: center;
    white-space: nowrap;
  }

  .code i {
    display: inline-block;
    width: 0.28em;
  }

  .qr {
    display: block;
    width: min(100%, 46dvh, 420px);
    margin: 0 auto;
    padding: 0;
    border: 1px solid var(--line);
    background: #fff;
    cursor: zoom-in;
  }

  dialog {
    width: 100vw;
    max-width: none;
    height: 100dvh;
    max-height: none;
    padding: 0;
    border: 0;
    background: #fff;
  }

  dialog button {
    flex-direction: column;
    gap: 2vmin;
    width: 100%;
    height: 100%;
    color: #131e27;
    background: #fff;
    border: 0;
    cursor: zoom-out;
  }

  .big {
    width: min(72dvh, 94vw);
  }

  dialog .code {
    font-size: min(13vmin, 20vw);
  }

  .url {
    font-size: clamp(0.8rem, 2.6vmin, 1.6rem);
    font-weight: var(--regular);
  }
</style>
