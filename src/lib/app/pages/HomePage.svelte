<script lang="ts">
  import Home from '#app/home/Home.svelte';
  import { getAppContext } from '#app/shell/app-context.ts';
  import { demoActionsOf } from './demo-actions.ts';
  import { goToRoom } from './go-to-room.ts';

  /** The first page. Only its demos and its field for a code need the app. */
  const appContext = getAppContext();
</script>

<Home demoActions={demoActionsOf(appContext)} onFollow={(typed) => goToRoom(appContext, typed)} />
