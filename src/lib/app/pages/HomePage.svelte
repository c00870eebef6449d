<script lang="ts">
  import { onDestroy } from 'svelte';
  import { pauseOfflineCopy } from '#runtime/version/offline-copy.ts';
  import Home from '#app/home/Home.svelte';
  import { getAppContext } from '#app/shell/app-context.ts';
  import { demoActionsOf, prefetchDemos } from './demo-actions.ts';
  import { goToRoom } from './go-to-room.ts';

  /** The home page. It renders before the app has loaded; only the demos and the room code field wait for the app. */
  const appContext = getAppContext();

  // The page's own cluster loads first, then the code of the demos, and the offline copy last. A hidden page loads nothing.
  const resumeCopy = document.hidden ? () => undefined : pauseOfflineCopy();
  const shown = new AbortController();
  // A press reports the code that is still missing then.
  const onLoaded = () => void prefetchDemos(appContext, shown.signal).then(resumeCopy, resumeCopy);
  onDestroy(() => {
    shown.abort();
    resumeCopy();
  });
</script>

<Home
  demoActions={demoActionsOf(appContext)}
  {onLoaded}
  onFollow={(typed) => goToRoom(appContext, typed)}
/>
