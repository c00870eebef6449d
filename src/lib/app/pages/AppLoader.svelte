<script lang="ts">
  import '#ui/base/kit/styles/index.css';
  import { onMount, type Snippet } from 'svelte';
  import { afterNavigate, goto } from '$app/navigation';
  import { page } from '$app/state';
  import { upgradeMonitor } from '#ui/base/upgrade/upgrade-monitor.svelte.ts';
  import { setSiteAddress } from '#ui/base/addresses/site-address-context.ts';
  import { setLessonTitleLoader } from '#ui/base/kit/glossary/lesson-titles.ts';
  import { loadLessonTitle } from '#app/lesson-title.ts';
  import type { App } from '#app/shell/app.svelte.ts';
  import { setAppContext } from '#app/shell/app-context.ts';
  import { timeOfflineCopy } from './offline-copy-timing.svelte.ts';

  /** Loads the app for all pages. Only the page that watches a room waits for the app before it is drawn. */
  const { children }: { children: Snippet } = $props();
  let app = $state.raw<App | null>(null);
  setSiteAddress(() => app?.rendezvous.site ?? null);
  setLessonTitleLoader(loadLessonTitle);

  const isRoom = (route: string | null | undefined): boolean =>
    route === '/r/[code]' || route === '/watch/[code]';

  const isDemoStart = (route: string | null | undefined): boolean => route === '/tabs/[...ticket]';

  timeOfflineCopy(
    () => app,
    () => (isRoom(page.route.id) ? 'room' : isDemoStart(page.route.id) ? 'demo start' : 'other'),
  );

  async function open(): Promise<App> {
    const { App } = await import('#app/shell/app.svelte.ts');
    const { isLocalhostUrl } = await import('#ui/base/addresses/addresses.ts');
    const { browserPagePlatform } = await import('#runtime/platform/browser.ts');
    const ready = new App(browserPagePlatform, () => import('#app/room/member-bundle.ts'));
    ready.onStanding = (standing) => upgradeMonitor.setRoomStatus(standing);
    ready.onEntered = (code, hash) => {
      // A demo tab's URL is single-use, so replace its history entry to keep Back from returning to it.
      const replace = isDemoStart(page.route.id);
      if (page.params.code !== code) void goto(hash, { replace });
    };
    const discovery = ready.rendezvous.discover();
    // A page opened as localhost must ask the server for an address that others can open.
    if (isLocalhostUrl(location.href)) await discovery;
    // Expose the app as a global, for tests and for debugging in the browser's console.
    Object.assign(globalThis, { synod: ready });
    return (app = ready);
  }

  const ready = new Promise<App>((resolve) => {
    // Defer loading the app to a later task, so that the first screen is shown before anything else loads.
    onMount(() => void setTimeout(() => void open().then(resolve)));
  });
  setAppContext({
    get app() {
      return app;
    },
    ready,
  });

  // Leaving the room's page also leaves the room, so that no replica keeps running unseen.
  afterNavigate(({ from, to }) => {
    const givesUpDemo = isDemoStart(from?.route.id) && !isDemoStart(to?.route.id);
    if ((isRoom(from?.route.id) || givesUpDemo) && !isRoom(to?.route.id)) void app?.goHome();
  });
</script>

<svelte:window onclickcapture={() => app?.lifecycle.onPress()} />

{#if app || page.route.id !== '/watch/[code]'}
  {@render children()}
{/if}
