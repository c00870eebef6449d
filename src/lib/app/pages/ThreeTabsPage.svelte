<script lang="ts">
  import { onMount } from 'svelte';
  import { on } from 'svelte/events';
  import { goto } from '$app/navigation';
  import { parseRoomCode } from '#signaling/rules/messages.ts';
  import {
    parseFounderId,
    parsePeerServerParams,
    peerServerQuery,
  } from '#ui/base/addresses/addresses.ts';
  import ThreeTabs from '#ui/screens/entry/ThreeTabs.svelte';
  import {
    hostTabName,
    threeTabsAddress,
    ThreeTabsChannel,
    threeTabsNames,
    type ThreeTabsName,
  } from '#ui/screens/entry/three-tabs.ts';
  import { firstEpochSeats } from '#ui/panels/epoch/epoch-choice.ts';
  import type { RoomScreen } from '#app/room/room-screen.svelte.ts';
  import NoticePage from '#ui/base/site/NoticePage.svelte';
  import type { App } from '#app/shell/app.svelte.ts';
  import { getAppContext } from '#app/shell/app-context.ts';

  /** One of the tabs of *Open three tabs*. It enters the room without a question. */
  const { group, own }: { readonly group: string; readonly own: ThreeTabsName } = $props();
  const appContext = getAppContext();
  const app = $derived(appContext.app);
  const place = parsePeerServerParams(location.hash);
  let others = $state.raw<readonly ThreeTabsName[]>([]);

  /** How often the host checks whether the others have linked, in ms. A hidden screen has no view to watch. */
  const pollMs = 200;

  function startWhenLinked(app: App, screen: RoomScreen): void {
    const { session, facilitatorActions } = screen;
    const hasLeft = !app.screens.all.includes(screen);
    if (hasLeft || session.run) return;
    if (firstEpochSeats(session).length >= threeTabsNames.length) void facilitatorActions.start();
    else setTimeout(() => startWhenLinked(app, screen), pollMs);
  }

  async function host(tabs: ThreeTabsChannel): Promise<void> {
    const app = await appContext.ready;
    if (place) app.rendezvous.actions.choose(place);
    await app.startRoom(hostTabName, (screen, address) => {
      tabs.invite(address);
      startWhenLinked(app, screen);
    });
  }

  async function follow(address: string): Promise<void> {
    const app = await appContext.ready;
    const code = parseRoomCode(address) ?? '';
    await app.arrive({ code, founder: parseFounderId(address) }, parsePeerServerParams(address));
    await app.join(code, own);
  }

  onMount(() => {
    let isHosting = false;
    const tabs: ThreeTabsChannel = new ThreeTabsChannel(group, own, {
      onPresent(present) {
        others = present;
        if (own !== hostTabName || present.length < threeTabsNames.length || isHosting) return;
        isHosting = true;
        void host(tabs);
      },
      onInvited: (address) => void follow(address),
    });
    // Finds out whether this browser can keep a seat at all.
    void appContext.ready.then((app) => app.goHome());
    const stop = on(window, 'pagehide', () => tabs.close());
    return () => {
      stop();
      tabs.close();
    };
  });
</script>

{#if app?.place.at === 'notice'}
  <NoticePage
    kind={app.place.notice}
    detail={app.place.detail}
    onChoose={() => void goto('#/rooms')}
  />
{:else}
  <ThreeTabs
    {own}
    present={[own, ...others]}
    addressOf={(name) => threeTabsAddress(group, name, peerServerQuery(place))}
    problem={app?.problem ?? ''}
  />
{/if}
