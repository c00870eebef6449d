<script lang="ts">
  import type { Attachment } from 'svelte/attachments';
  import type { PairingView } from '#ui/cluster/status/facilitation.ts';
  import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
  import { pairingUrl } from '#ui/base/addresses/addresses.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import QrCode from '#ui/base/kit/graphics/QrCode.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import PrivateDemoNote from '#ui/panels/facilitator/PrivateDemoNote.svelte';
  import PairingConfirmation from './PairingConfirmation.svelte';

  /** The founder's controls for pairing a second device. They show a pairing code, and then a number to compare. */
  interface Props {
    readonly pairing: PairingView;
    readonly inviteUrl: string;
    /** Whether the room has left its lobby. */
    readonly isRunning: boolean;
    readonly actions: Pick<FacilitatorActions, 'offerPairing' | 'confirmPairing' | 'endPairing'>;
    /** Formats a name for display. It masks the name if the audience must not read it. */
    readonly displayName: (name: string) => string;
  }
  const { pairing, inviteUrl, isRunning, actions, displayName }: Props = $props();

  // Cancel the pairing on unmount: a code that is no longer shown must not stay valid.
  $effect(() => () => actions.endPairing());

  /** Focuses the new step and scrolls to it: the pressed button is gone, and on a phone the step may be off screen. */
  const reached: Attachment<HTMLElement> = (step) => {
    step.focus({ preventScroll: true });
    step.scrollIntoView({ block: 'nearest' });
  };
</script>

{#if pairing.step === 'offering'}
  <div class="step stack" role="group" aria-label="Second device" tabindex="-1" {@attach reached}>
    <PrivateDemoNote />
    <p>Scan this with <strong>your own</strong> second device.</p>
    <div class="qr">
      <QrCode text={pairingUrl(inviteUrl, pairing.code)} label="QR code for your second device" />
    </div>
    <p class="small">
      <Text
        value="Or join the room there, open the menu “Room”, and type this code under
        “{isRunning ? 'Facilitators…' : 'Pair as a second device'}”:"
      />
    </p>
    <p class="large mono" data-device-code translate="no">{pairing.code}</p>
    <PairingConfirmation offer={pairing} onConfirm={actions.confirmPairing} {displayName} />
    <p class="small soft">
      The code works for two minutes. If the room is locked, let the device in first.
    </p>
    <button type="button" onclick={actions.endPairing}>Cancel</button>
  </div>
{:else}
  {#if pairing.step === 'expired'}<p class="small" role="status">The code has expired.</p>{/if}
  <button type="button" onclick={actions.offerPairing}>
    <Icon name="qr" />Add a second device
  </button>
{/if}

<style>
  .step {
    padding: var(--s3);
    text-align: center;
    background: var(--sunken);
    border-radius: var(--radius);
    outline: none;
  }

  .qr {
    justify-self: center;
    width: 176px;
  }

  .large {
    font-size: var(--t-2xl);
    font-weight: var(--bold);
    letter-spacing: 0.08em;
  }
</style>
