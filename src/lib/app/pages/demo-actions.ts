/** The actions of the buttons that start a demo. The home page uses them, so the room's modules load lazily. */
import { goto, preloadCode } from '$app/navigation';
import { demos, hiddenTabsSleep, type Demo, type DemoActions } from '#ui/screens/entry/demos.ts';
import { lastUsedName } from '#ui/screens/entry/last-used-name.ts';
import type { FileRooms } from '#features/own-code/ui/code/RoomButton.svelte';
import type { AppContext } from '#app/shell/app-context.ts';
import type { DemoPlan } from '#app/tabs/own-tabs.svelte.ts';
import { openTab } from '#app/tabs/open-tab.ts';

let roomModules: Promise<unknown> | null = null;
/** Guards against a second press while the next page loads, which would open tabs that get no room. */
let isLeaving = false;

/** Loads all of a member's modules and workers in parallel. Entering a room would otherwise load them one by one. */
export function prefetchRoom(): void {
  // Failures are ignored here: entering the room reports a module that does not load.
  roomModules ??= Promise.allSettled([
    import('./EnterRoom.svelte'),
    import('#app/room/member-bundle.ts').then(({ prestartWorkers }) => prestartWorkers()),
    preloadCode('/tabs/[...ticket]'),
    preloadCode('/r/[code]'),
  ]);
}

/** Fetches what a press on a demo needs: that of the first demo at once, and the rest until `signal` aborts. */
export async function prefetchDemos({ ready }: AppContext, signal: AbortSignal): Promise<void> {
  const protocols = demos.map(({ protocol }) => protocol);
  const { platform } = await ready;
  signal.throwIfAborted();
  prefetchRoom();
  await Promise.all([roomModules, platform.fetchCode(['workers', ...protocols.slice(0, 1)])]);
  await platform.prefetchCode([...protocols, 'lessons'], signal);
}

/** Starts a demo. Only a button press does this, so that neither Back nor a link can start one. */
function runDemo({ ready }: AppContext, planOf: () => DemoPlan): void {
  if (isLeaving) return;
  const plan = planOf();
  // If `window.open` has replaced this page, stay there: the page at that address says what has happened.
  isLeaving = !plan.tabs.some(({ ticket }) => location.hash.endsWith(ticket));
  if (!isLeaving) return;
  prefetchRoom();
  void goto('#/tabs').finally(() => (isLeaving = false));
  void ready.then((app) => app.tabs.runDemo(plan));
}

export const demoActionsOf = (appContext: AppContext): DemoActions => ({
  prefetch: prefetchRoom,
  run: ({ protocol, sketch: { seats } }) =>
    runDemo(appContext, () => {
      const tabs = hiddenTabsSleep.current ? [] : Array.from({ length: seats - 1 }, openTab);
      return { protocol, seats, tabs };
    }),
});

/** Starts a demo that opens no tab. */
export const runDemoWithBots = (appContext: AppContext, { protocol, sketch }: Demo): void =>
  runDemo(appContext, () => ({ protocol, seats: sketch.seats, tabs: [] }));

export const fileRoomsOf = (appContext: AppContext): FileRooms => ({
  handOver: async (source) => (await appContext.ready).tabs.handOverFile(source),
  start: () =>
    runDemo(appContext, () => {
      return { protocol: 'own', seats: 3, tabs: [], name: lastUsedName() || 'Student' };
    }),
});
