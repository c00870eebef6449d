<script lang="ts">
  import { untrack } from 'svelte';
  import { goto } from '$app/navigation';
  import { page } from '$app/state';
  import { parseCode } from '#signaling/rules/messages.ts';
  import NoticePage from '#ui/base/site/NoticePage.svelte';
  import type { ChoiceId } from '#ui/base/kit/words/notices.ts';
  import {
    deviceCodeIn,
    founderIn,
    placeIn,
    withoutDeviceCode,
    type RoomLink,
  } from '#ui/base/addresses/addresses.ts';
  import { leadsToRemote } from '#ui/base/addresses/room-name.ts';
  import { getApp } from './context.ts';
  // Loaded together with this page, not after it.
  import './app.svelte.ts';
  import Inside from './Inside.svelte';

  /** Enters the room of the address, and shows it or the problem. */
  const app = getApp();
  const typed = $derived(page.params.code ?? '');
  const code = $derived(parseCode(typed) ?? typed);
  const founder = $derived(founderIn(page.url.hash));
  $effect(() => {
    const to = { code, founder };
    // Only a new address may run this again, not a change in the room.
    untrack(() => arrive(to));
  });

  // The link may be for a second device of the founder. Its code works once, so a reload must not send it again.
  $effect(() => {
    const { screen, place } = app;
    const deviceCode = deviceCodeIn(page.url.hash);
    if (deviceCode === null) return;
    untrack(() => {
      // In the hall, the code only makes this device a member.
      if (place.at === 'hall') place.visit.guest.askPairing(deviceCode);
      if (!screen) return;
      if (leadsToRemote(page.url.hash)) screen.lessons.lead.beRemote(true);
      screen.orders.askPairing(deviceCode);
      void goto(withoutDeviceCode(page.url.hash), { replaceState: true });
    });
  });

  function arrive(to: RoomLink): void {
    const { hash } = page.url;
    if (leadsToRemote(hash)) void app.watch(to, placeIn(hash), true);
    else void app.arrive(to, placeIn(hash));
  }

  function choose(choice: ChoiceId): void {
    if (choice === 'newSeat') app.askName(code);
    else if (choice === 'secondDevice') void app.joinOnAnotherDevice(code);
    else if (choice === 'retry') arrive({ code, founder });
    else if (choice === 'takeOver') void app.takeOver({ code, founder });
    else if (choice === 'twin') void app.beTwin();
    else void goto('#/');
  }
</script>

<Inside />
{#if app.place.at === 'trouble'}
  <NoticePage
    kind={app.place.trouble}
    detail={app.place.detail}
    offers={app.seatOffers}
    busy={app.busy}
    onChoose={choose}
    onResume={(offer) => void app.resume(offer)}
  />
{/if}
