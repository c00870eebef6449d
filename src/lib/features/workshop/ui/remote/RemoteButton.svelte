<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { invitationToRemote } from '#ui/base/addresses/room-name.ts';
  import type { FacilitatorActions } from '#ui/panels/facilitator/orders.ts';
  import Sheet from '#ui/base/kit/Sheet.svelte';
  import { media } from '#ui/base/kit/styles/media.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { Lead } from '#features/workshop/in-room/lead.svelte.ts';
  import SecondDevice from '#ui/panels/people/SecondDevice.svelte';
  import type { RoomHeader } from '#ui/cluster/status/header.ts';

  /** The way to a remote: the founder pairs a phone, and a deputy can use its own phone. */
  interface Props {
    readonly header: RoomHeader;
    readonly actions: Pick<FacilitatorActions, 'offerPairing' | 'confirmPairing' | 'endPairing'>;
    readonly lead: Lead;
    readonly quiet?: boolean;
  }
  const { header, actions, lead, quiet = true }: Props = $props();
  const { isFounder, mayAddDeputy, pairing, facilitators } = $derived(header.facilitation);
  const hasHelp = $derived(facilitators.some(({ mine, isHere }) => !mine && isHere));
  /** A larger screen may be at the projector, and a remote shows the notes. */
  const phone = new MediaQuery(media.phone);
  let isOpen = $state(false);

  function open() {
    if (mayAddDeputy) actions.offerPairing();
    isOpen = true;
  }

  async function confirmPairing() {
    await actions.confirmPairing();
    isOpen = false;
  }
</script>

{#if isFounder}
  <button class:quiet type="button" aria-haspopup="dialog" onclick={open}>
    <Text value={hasHelp && quiet ? 'Remote' : 'Lead from your phone'} />
  </button>
{:else if header.facilitator && !header.group && phone.current}
  <button class:quiet type="button" onclick={() => lead.beRemote(true)}>Use as a remote</button>
{/if}

{#if isOpen}
  <Sheet title="Lead from your phone" onClose={() => (isOpen = false)}>
    <p>
      Your phone shows the notes, the votes so far and the clock. This screen keeps the lessons
      running.
    </p>
    {#if mayAddDeputy}
      <SecondDevice
        {pairing}
        inviteUrl={invitationToRemote(header.inviteUrl)}
        isRunning={header.phase === 'running'}
        actions={{ ...actions, confirmPairing }}
        shown={(name) => name}
      />
    {:else}
      <p>The list of deputies is full. Withdraw one under <em>People</em> first.</p>
    {/if}
  </Sheet>
{/if}
