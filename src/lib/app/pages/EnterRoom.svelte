<script lang="ts">
  import { untrack } from 'svelte';
  import { goto } from '$app/navigation';
  import { page } from '$app/state';
  import { parseRoomCode } from '#signaling/rules/messages.ts';
  import NoticePage from '#ui/base/site/NoticePage.svelte';
  import type { NoticeChoiceId } from '#ui/base/kit/text/notices.ts';
  import {
    parseDeviceCode,
    parseFounderId,
    parsePeerServerParams,
    withoutDeviceCode,
    type RoomLink,
  } from '#ui/base/addresses/addresses.ts';
  import { isRemoteInvitation } from '#ui/base/addresses/invitation-params.ts';
  import { getApp } from '#app/shell/app-context.ts';
  // A static import, so that this code loads together with the page, not after it.
  import '#app/shell/app.svelte.ts';
  import RoomOrHall from './RoomOrHall.svelte';

  /** Enters the room that the URL names, and shows the room or the reason why entering failed. */
  const app = getApp();
  const typed = $derived(page.params.code ?? '');
  const code = $derived(parseRoomCode(typed) ?? typed);
  const founder = $derived(parseFounderId(page.url.hash));
  $effect(() => {
    const to = { code, founder };
    // Rerun this effect only when the URL changes, not when the room's state does.
    untrack(() => arrive(to));
  });

  // Handles a link that pairs the founder's second device. Its code expires soon, so a reload must not resend it.
  $effect(() => {
    const { screen, place } = app;
    const deviceCode = parseDeviceCode(page.url.hash);
    if (deviceCode === null) return;
    untrack(() => {
      // A hall guest keeps the pairing code in its URL until the founder confirms and the device becomes a member.
      if (place.at === 'hall') place.handle.guest.askPairing(deviceCode);
      if (!screen) return;
      if (isRemoteInvitation(page.url.hash)) screen.seatChoice.setRemote(true);
      screen.facilitatorActions.askPairing(deviceCode);
      void goto(withoutDeviceCode(page.url.hash), { replace: true });
    });
  });

  function arrive(to: RoomLink): void {
    const { hash } = page.url;
    if (isRemoteInvitation(hash)) void app.watch(to, parsePeerServerParams(hash), true);
    else void app.arrive(to, parsePeerServerParams(hash));
  }

  function choose(choice: NoticeChoiceId): void {
    if (choice === 'newSeat') app.askName(code);
    else if (choice === 'secondDevice') void app.joinOnAnotherDevice(code);
    else if (choice === 'retry') arrive({ code, founder });
    else if (choice === 'takeOver') void app.takeOver({ code, founder });
    else if (choice === 'twin') void app.beTwin();
    else void goto('#/');
  }
</script>

<RoomOrHall />
{#if app.place.at === 'notice'}
  <NoticePage
    kind={app.place.notice}
    detail={app.place.detail}
    offers={app.seatOffers}
    busy={app.busy}
    onChoose={choose}
    onResume={(offer) => void app.resume(offer)}
  />
{/if}
