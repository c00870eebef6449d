<script lang="ts">
  import Home from '#app/home/Home.svelte';
  import { getAppContext } from '#app/shell/app-context.ts';
  import { goToRoom } from './go-to-room.ts';

  /** The first page. Only its field for a code needs the app. */
  const appContext = getAppContext();
</script>

<Home onFollow={(typed) => goToRoom(appContext, typed)} />
