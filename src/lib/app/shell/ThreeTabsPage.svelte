<script lang="ts">
  import { onMount } from 'svelte';
  import { on } from 'svelte/events';
  import { goto } from '$app/navigation';
  import { parseCode } from '#signaling/rules/messages.ts';
  import { founderIn, placeIn, placeQuery } from '#ui/base/addresses/addresses.ts';
  import ThreeTabs from '#ui/screens/entry/ThreeTabs.svelte';
  import {
    hostName,
    tabAddress,
    TabGroup,
    tabNames,
    type TabName,
  } from '#ui/screens/entry/three-tabs.ts';
  import { firstSeats } from '#ui/panels/epoch/choice.ts';
  import type { RoomScreen } from '#app/room/room-screen.svelte.ts';
  import NoticePage from '#ui/base/site/NoticePage.svelte';
  import type { App } from './app.svelte.ts';
  import { getOpening } from './context.ts';

  /** One of the tabs of *Open three tabs*. It enters the room without a question. */
  const { group, own }: { readonly group: string; readonly own: TabName } = $props();
  const opening = getOpening();
  const app = $derived(opening.app);
  const place = placeIn(location.hash);
  let others = $state.raw<readonly TabName[]>([]);

  /** How often the host checks whether the others have linked, in ms. A hidden screen has no view to watch. */
  const lookMs = 200;

  function startWhenLinked(app: App, screen: RoomScreen): void {
    const { session, orders } = screen;
    const hasLeft = !app.screens.all.includes(screen);
    if (hasLeft || session.run) return;
    if (firstSeats(session).length >= tabNames.length) void orders.start();
    else setTimeout(() => startWhenLinked(app, screen), lookMs);
  }

  async function host(tabs: TabGroup): Promise<void> {
    const app = await opening.opened;
    if (place) app.rendezvous.actions.choose(place);
    await app.startRoom(hostName, (screen, address) => {
      tabs.invite(address);
      startWhenLinked(app, screen);
    });
  }

  async function follow(address: string): Promise<void> {
    const app = await opening.opened;
    const code = parseCode(address) ?? '';
    await app.arrive({ code, founder: founderIn(address) }, placeIn(address));
    await app.join(code, own);
  }

  onMount(() => {
    let isHosting = false;
    const tabs: TabGroup = new TabGroup(group, own, {
      onPresent(present) {
        others = present;
        if (own !== hostName || present.length < tabNames.length || isHosting) return;
        isHosting = true;
        void host(tabs);
      },
      onInvited: (address) => void follow(address),
    });
    // Finds out whether this browser can keep a seat at all.
    void opening.opened.then((app) => app.goHome());
    const stop = on(window, 'pagehide', () => tabs.close());
    return () => {
      stop();
      tabs.close();
    };
  });
</script>

{#if app?.place.at === 'trouble'}
  <NoticePage
    kind={app.place.trouble}
    detail={app.place.detail}
    onChoose={() => void goto('#/rooms')}
  />
{:else}
  <ThreeTabs
    {own}
    present={[own, ...others]}
    addressOf={(name) => tabAddress(group, name, placeQuery(place))}
    problem={app?.problem ?? ''}
  />
{/if}
