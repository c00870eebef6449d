<script lang="ts">
  import Home from '#app/home/Home.svelte';
  import { getAppContext } from '#app/shell/app-context.ts';
  import { demoActionsOf } from './demo-actions.ts';
  import { goToRoom } from './go-to-room.ts';

  /** The home page. It renders before the app has loaded; only the demos and the room code field wait for the app. */
  const appContext = getAppContext();
</script>

<Home demoActions={demoActionsOf(appContext)} onFollow={(typed) => goToRoom(appContext, typed)} />
