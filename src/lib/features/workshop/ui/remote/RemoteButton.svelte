<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { remoteInvitationUrl } from '#ui/base/addresses/invitation-params.ts';
  import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import { media } from '#ui/base/kit/styles/media.ts';
  import SecondDevicePairing from '#ui/panels/people/SecondDevicePairing.svelte';
  import type { RoomHeader } from '#ui/cluster/status/room-header.ts';

  /** The menu item that sets up a remote: the founder pairs a phone, and a deputy can use their own. */
  interface Props {
    readonly header: RoomHeader;
    readonly actions: Pick<FacilitatorActions, 'offerPairing' | 'confirmPairing' | 'endPairing'>;
    readonly seatChoice: { setRemote(isRemote: boolean): void };
  }
  const { header, actions, seatChoice }: Props = $props();
  const { isFounder, mayAddDeputy, pairing } = $derived(header.facilitation);
  /** Only a phone may become a remote: it shows the notes, and a larger screen may be on the projector. */
  const phone = new MediaQuery(media.phone);
  let isOpen = $state(false);

  function open() {
    if (mayAddDeputy) actions.offerPairing();
    isOpen = true;
  }

  async function confirmPairing(number: string): Promise<boolean> {
    const isPaired = await actions.confirmPairing(number);
    if (isPaired) isOpen = false;
    return isPaired;
  }
</script>

{#if isFounder}
  <button type="button" aria-haspopup="dialog" onclick={open}>
    <Icon name="hand" />Lead from your phone
  </button>
{:else if header.facilitator && phone.current}
  <button type="button" onclick={() => seatChoice.setRemote(true)}>
    <Icon name="hand" />Use as a remote
  </button>
{/if}

{#if isOpen}
  <Sheet title="Lead from your phone" onClose={() => (isOpen = false)}>
    <p>
      Your phone shows the notes, the votes so far and the clock. This screen keeps the lessons
      running.
    </p>
    {#if mayAddDeputy}
      <SecondDevicePairing
        {pairing}
        inviteUrl={remoteInvitationUrl(header.inviteUrl)}
        isRunning={header.phase === 'running'}
        actions={{ ...actions, confirmPairing }}
        displayName={(name) => name}
      />
    {:else}
      <p>The list of deputies is full. Withdraw one under <em>People</em> first.</p>
    {/if}
  </Sheet>
{/if}
