/** What the buttons of the demos do. The first page has them too, so this file loads the code of rooms only on demand. */
import { goto } from '$app/navigation';
import { hiddenTabsSleep, type DemoActions } from '#ui/screens/entry/demos.ts';
import type { AppContext } from '#app/shell/app-context.ts';
import { openTab } from '#app/tabs/open-tab.ts';

let isPrefetched = false;
/** The button stays until the next page has loaded. A second press would open tabs that get no room. */
let isLeaving = false;

/** Loads all that a member needs, side by side. The steps of an entry would ask for one part after the other. */
export function prefetchRoom(): void {
  if (isPrefetched) return;
  isPrefetched = true;
  // The entry reports a part that does not load.
  void Promise.allSettled([
    import('./EnterRoom.svelte'),
    import('#app/room/member-bundle.ts').then(({ prefetchWorkers }) => prefetchWorkers()),
  ]);
}

export const demoActionsOf = ({ ready }: AppContext): DemoActions => ({
  prefetch: prefetchRoom,
  run({ protocol, sketch: { seats } }) {
    if (isLeaving) return;
    isLeaving = true;
    const tabs = hiddenTabsSleep.current ? [] : Array.from({ length: seats - 1 }, openTab);
    prefetchRoom();
    // Only this press starts a demo. Its address does not, so neither Back nor a link can.
    void goto('#/tabs').finally(() => (isLeaving = false));
    void ready.then((app) => app.tabs.runDemo({ protocol, seats, tabs }));
  },
});
