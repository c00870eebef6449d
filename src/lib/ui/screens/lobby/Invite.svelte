<script lang="ts">
  import type { Attachment } from 'svelte/attachments';
  import { getSiteAddress } from '#ui/base/addresses/site-address-context.ts';
  import CopyField from '#ui/base/kit/controls/CopyField.svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import QrCode from '#ui/base/kit/graphics/QrCode.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { getPrivateDemo } from '#ui/panels/facilitator/private-demo-context.ts';
  import PrivateDemoNote from '#ui/panels/facilitator/PrivateDemoNote.svelte';
  import AddressPicker from './AddressPicker.svelte';
  import JoinAddress from './JoinAddress.svelte';
  import RoomCode from './RoomCode.svelte';

  /** The room code and its QR code, readable from the back of a room. A tap enlarges the QR code to the full screen. */
  interface Props {
    readonly code: string;
    readonly url: string;
    /** The link for another tab of this browser. Default: the invite link. */
    readonly tabUrl?: string;
    /** Whether the invitation stretches to the height of its card in the lobby. */
    readonly fillsCard?: boolean;
  }
  const { code, url, tabUrl = url, fillsCard = false }: Props = $props();
  const siteAddress = getSiteAddress();
  const site = $derived(siteAddress());
  const privateDemo = getPrivateDemo();
  let full = $state(false);

  const modal: Attachment<HTMLDialogElement> = (dialog) => {
    dialog.showModal();
    return () => dialog.close();
  };
</script>

<div class={['invite', { card: fillsCard }]}>
  {#if privateDemo()}
    <PrivateDemoNote />
  {:else}
    <p class="code"><RoomCode {code} /></p>
    <div class="frame">
      <button
        class="qr"
        type="button"
        aria-label="Show the QR code on the whole screen"
        onclick={() => (full = true)}
      >
        <QrCode text={url} label="QR code of {url}" />
      </button>
    </div>
    <p class="typed"><span class="soft">or type</span> <JoinAddress {url} /></p>
    {#if site?.warning}
      <p class="warning small tone-unknown"><Text value={site.warning} /></p>
    {/if}
    <div class="link"><CopyField text={url} label="Invite link" /></div>
    {#if site && site.choices.length > 1}
      <div class="address"><AddressPicker {site} /></div>
    {/if}
  {/if}
  <a class="tab button quiet" href={tabUrl} target="_blank" rel="noopener">
    <Icon name="open" />Open a replica in a new tab
  </a>
</div>

{#if full}
  <dialog {@attach modal} aria-label="Invitation" onclose={() => (full = false)}>
    <button type="button" onclick={() => (full = false)}>
      <span class="unseen">Close</span>
      <span class="big"><QrCode text={url} label="QR code of {url}" /></span>
      <span class="code"><RoomCode {code} /></span>
      <span class="url"><JoinAddress {url} /></span>
    </button>
  </dialog>
{/if}

<style>
  .invite {
    display: flex;
    flex-direction: column;
    gap: var(--s3);
    container-type: inline-size;
  }

  .code {
    font-size: clamp(2.5rem, 19cqi, min(7rem, 16dvh));
    line-height: 1;
    letter-spacing: 0.04em;
    text-align: center;
  }

  /* The QR code is the largest square that fits into this frame. */
  .frame {
    display: grid;
    place-items: center;
    height: min(100cqi, 46dvh, 420px);
    container-type: size;
  }

  .qr {
    display: block;
    width: 100cqmin;
    padding: 0;
    border: 1px solid var(--line);
    background: #fff;
    cursor: zoom-in;
  }

  .typed {
    font-size: var(--t-l);
    line-height: 1.2;
    text-align: center;
  }

  .card {
    flex: 1;
    justify-content: center;
    min-height: 0;
  }

  .card .frame {
    flex: 0 1 100cqi;
    height: auto;
    min-height: 0;
  }

  .card .link {
    margin-top: auto;
  }

  .card .code {
    margin-top: auto;
  }

  /* In a smaller window the card is short, so the QR code goes beside the other content. */
  @media (--not-wide) {
    .card {
      display: grid;
      flex: none;
      grid-template-columns: auto minmax(0, 1fr);
      gap: 0 var(--s2);
      align-items: center;
    }

    .card .frame {
      grid-area: 1 / 1 / span 3;
      width: clamp(88px, 17dvh, 30cqi);
      aspect-ratio: 1;
    }

    .card .code {
      font-size: min(11cqi, 3rem);
    }

    .card .typed {
      display: none;
    }

    .card .address {
      grid-area: 5 / 1 / auto / span 2;
      margin-top: var(--s1);
    }

    .card .warning {
      grid-area: 4 / 1 / auto / span 2;
      font-size: var(--t-xs);
    }

    .card .link :global(label) {
      position: absolute;
      clip-path: inset(50%);
    }

    .card .link :global(button) {
      padding-inline: var(--s2);
    }

    .card .tab {
      min-height: 28px;
      padding: 0;
      font-size: var(--t-xs);
    }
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
    font-size: max(1rem, 4.4vmin);
    line-height: 1.2;
  }
</style>
