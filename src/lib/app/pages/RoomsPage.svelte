<script lang="ts">
  import { onMount } from 'svelte';
  import { page } from '$app/state';
  import type { RoomsScreenActions } from '#ui/screens/entry/entry-actions.ts';
  import RoomsScreen from '#ui/screens/entry/RoomsScreen.svelte';
  import { currentAnchor } from '#ui/base/site/anchor.ts';
  import NoticePage from '#ui/base/site/NoticePage.svelte';
  import type { App } from '#app/shell/app.svelte.ts';
  import { getAppContext } from '#app/shell/app-context.ts';
  import { demoActionsOf } from './demo-actions.ts';
  import { goToRoom } from './go-to-room.ts';

  /** The page *Rooms*. Its buttons work before the app is loaded: they wait for it. */
  const appContext = getAppContext();
  const app = $derived(appContext.app);
  /** Whether somebody pressed a button before the app was loaded. */
  let waiting = $state(false);

  function whenReady(act: (app: App) => unknown): void {
    waiting = true;
    void appContext.ready.then(act);
  }

  /** The page of a protocol links here with `?protocol=<name>`. */
  const wanted = $derived(/[?&]protocol=(\w+)/.exec(page.url.hash)?.[1]);
  const brings = $derived.by(() => {
    if (/[?&]agenda\b/.test(page.url.hash)) return 'agenda';
    return wanted === undefined ? 'nothing' : 'protocol';
  });

  async function start(app: App, name: string): Promise<void> {
    const { roomProtocolNames } = await import('#protocols/registry.ts');
    const protocol = roomProtocolNames.find((known) => known === wanted);
    await app.startRoom(name, ({ facilitatorActions }) => {
      if (protocol) void facilitatorActions.chooseProtocol(protocol);
    });
  }

  async function startWorkshop(app: App, name: string): Promise<void> {
    const [{ shortWorkshop }, { setPendingAgenda }] = await Promise.all([
      import('#features/workshop/lessons/content/index.ts'),
      import('#features/workshop/ui/lessons/agendas/stored-agendas.ts'),
    ]);
    setPendingAgenda({ agenda: shortWorkshop, isForeign: false });
    await app.startRoom(name);
  }

  const actions: RoomsScreenActions = {
    start: (name) => whenReady((app) => start(app, name)),
    startWorkshop: (name) => whenReady((app) => startWorkshop(app, name)),
    follow: (typed) => goToRoom(appContext, typed),
    demos: demoActionsOf(appContext),
    resume: (offer) => whenReady((app) => app.resume(offer)),
    refresh: () => void appContext.ready.then((app) => app.goHome()),
  };
  onMount(actions.refresh);
  onMount(() => void appContext.ready.then((app) => app.loadMembers()));
</script>

{#if app?.place.at === 'notice'}
  <NoticePage kind={app.place.notice} detail={app.place.detail} onChoose={actions.refresh} />
{:else}
  <RoomsScreen
    {actions}
    offers={app?.seatOffers ?? []}
    seatVersionProblem={app?.seatVersionProblem ?? ''}
    rendezvous={app?.rendezvous ?? null}
    problem={app?.problem ?? ''}
    offersCheck={app?.waitsForOwnServer ?? false}
    busy={app?.busy ?? waiting}
    {brings}
    anchor={currentAnchor()}
  />
{/if}
