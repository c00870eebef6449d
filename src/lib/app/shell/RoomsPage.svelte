<script lang="ts">
  import { onMount } from 'svelte';
  import { goto } from '$app/navigation';
  import { page } from '$app/state';
  import type { RoomsActions } from '#ui/screens/entry/actions.ts';
  import Rooms from '#ui/screens/entry/Rooms.svelte';
  import { openOtherTabs } from '#ui/screens/entry/three-tabs.ts';
  import NoticePage from '#ui/base/site/NoticePage.svelte';
  import type { App } from './app.svelte.ts';
  import { getOpening } from './context.ts';
  import { follow } from './follow.ts';

  /** The page *Rooms*. Its buttons work before the app is loaded: they wait for it. */
  const opening = getOpening();
  const app = $derived(opening.app);
  /** Whether somebody pressed a button before the app was loaded. */
  let waiting = $state(false);

  function ask(act: (app: App) => unknown): void {
    waiting = true;
    void opening.opened.then(act);
  }

  /** The page of a protocol and *Write code* link here with `?protocol=<name>`. */
  const wanted = $derived(/[?&]protocol=(\w+)/.exec(page.url.hash)?.[1]);
  const brings = $derived.by(() => {
    if (/[?&]agenda\b/.test(page.url.hash)) return 'agenda';
    return wanted === 'own' ? 'file' : 'nothing';
  });

  async function start(app: App, name: string): Promise<void> {
    const { roomProtocolNames } = await import('#protocols/registry.ts');
    const protocol = roomProtocolNames.find((known) => known === wanted);
    await app.startRoom(name, ({ orders }) => {
      if (protocol) void orders.chooseProtocol(protocol);
    });
  }

  const actions: RoomsActions = {
    start: (name) => ask((app) => start(app, name)),
    follow: (typed) => follow(opening, typed),
    openThreeTabs: () => void goto(openOtherTabs(app?.rendezvous.query ?? '')),
    resume: (offer) => ask((app) => app.resume(offer)),
    refresh: () => void opening.opened.then((app) => app.goHome()),
  };
  onMount(actions.refresh);
  onMount(() => void opening.opened.then((app) => app.loadMembers()));
</script>

{#if app?.place.at === 'trouble'}
  <NoticePage kind={app.place.trouble} detail={app.place.detail} onChoose={actions.refresh} />
{:else}
  <Rooms
    {actions}
    offers={app?.seatOffers ?? []}
    seatVersionProblem={app?.seatVersionProblem ?? ''}
    meeting={app?.rendezvous ?? null}
    problem={app?.problem ?? ''}
    busy={app?.busy ?? waiting}
    {brings}
  />
{/if}
