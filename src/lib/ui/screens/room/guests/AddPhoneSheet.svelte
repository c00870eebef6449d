<script lang="ts">
  import { untrack } from 'svelte';
  import AddressChangeNote from '#ui/base/addresses/AddressChangeNote.svelte';
  import { getSiteAddress } from '#ui/base/addresses/site-address-context.ts';
  import CopyField from '#ui/base/kit/controls/CopyField.svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import QrCode from '#ui/base/kit/graphics/QrCode.svelte';
  import Note from '#ui/base/kit/Note.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import { getPrivateDemo } from '#ui/panels/facilitator/private-demo-context.ts';
  import PrivateDemoNote from '#ui/panels/facilitator/PrivateDemoNote.svelte';
  import AddressPicker from '#ui/screens/lobby/AddressPicker.svelte';
  import JoinHelp from '#ui/screens/lobby/JoinHelp.svelte';
  import type { RoomActions, RoomView } from '../room-view.ts';
  import GuestNote from './GuestNote.svelte';
  import { invitationProblemOf } from './guest-view.ts';

  /** The invitation of a demo. Once its code has shown, whoever joins gets a seat. */
  interface Props {
    readonly view: Pick<RoomView, 'header' | 'guests'>;
    readonly actions: Pick<RoomActions, 'seatGuest'>;
    readonly onClose: () => void;
  }
  const { view, actions, onClose }: Props = $props();
  const { header, guests } = $derived(view);
  const url = $derived(header.inviteUrl);
  const siteAddress = getSiteAddress();
  const site = $derived(siteAddress());
  const problem = $derived(invitationProblemOf(header));
  const warning = $derived(problem || (site?.warning ?? ''));

  const privateDemo = getPrivateDemo();
  // Without a third party there is nothing to ask: opening this sheet is the invitation.
  const hasNoThirdParty = $derived(privateDemo()?.thirdParties?.length === 0);
  $effect(() => {
    if (hasNoThirdParty) untrack(() => privateDemo()?.invite?.());
  });

  /** The time to read that a guest has a seat, in ms. Then the sheet closes, because it covers the ring. */
  const confirmMs = 2_500;
  const seatedBefore = untrack(() =>
    guests.filter(({ state }) => state === 'seated').map(({ id }) => id),
  );
  const news = $derived(guests.filter(({ id }) => !seatedBefore.includes(id)));
  const isDone = $derived(news.length > 0 && news.every(({ state }) => state === 'seated'));
  $effect(() => {
    if (!isDone) return;
    const timer = setTimeout(() => onClose(), confirmMs);
    return () => clearTimeout(timer);
  });
</script>

{#snippet invitation()}
  {#if warning !== ''}
    <Note text={warning} label="A problem" icon="warning" tone={problem ? 'fail' : 'unknown'} />
  {/if}
  <div class="stack tight" aria-live="polite">
    {#each news as guest (guest.id)}
      <GuestNote {guest} onSeat={actions.seatGuest} />
    {:else}
      {#if problem === ''}<p>Scan the code, and give a name. Your phone becomes a replica.</p>{/if}
    {/each}
  </div>
  <div class={['qr', { faded: problem !== '' || isDone, useless: problem !== '' }]}>
    <div><QrCode text={url} label="QR code of {url}" /></div>
    {#if isDone}
      <span class="done"><Icon name="check" size={72} /></span>
    {/if}
  </div>
  <CopyField text={url} label="Invite link" />
  {#if site && site.choices.length > 1}<AddressPicker {site} />{/if}
  <AddressChangeNote />
  {#if problem === ''}<JoinHelp {url} open={false} />{/if}
{/snippet}

<Sheet title="Add your phone" {onClose}>
  {#if !privateDemo()}{@render invitation()}{:else if !hasNoThirdParty}<PrivateDemoNote />{/if}
</Sheet>

<style>
  .qr {
    position: relative;
    justify-self: center;
    width: min(100%, 46dvh, 420px);
    background: #fff;
    border: 1px solid var(--line);
  }

  .useless {
    width: min(100%, 24dvh);
  }

  .faded div {
    opacity: 0.15;
  }

  .done {
    position: absolute;
    inset: 30%;
    display: grid;
    place-items: center;
    color: var(--surface);
    background: var(--ok);
    border-radius: 50%;
  }

  p {
    text-align: center;
  }
</style>
