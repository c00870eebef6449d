<script lang="ts">
  import { onMount } from 'svelte';
  import { goto } from '$app/navigation';
  import { page } from '$app/state';
  import NoticePage from '#ui/base/site/NoticePage.svelte';
  import { parseFounderId, parsePeerServerParams } from '#ui/base/addresses/addresses.ts';
  import { getApp } from '#app/shell/app-context.ts';
  import EnteringRoom from './EnteringRoom.svelte';
  import RoomOrHall from './RoomOrHall.svelte';

  /** The page for watchers: it shows the room in the address, and takes no seat. */
  const app = getApp();
  function watch(): void {
    const link = { code: page.params.code ?? '', founder: parseFounderId(page.url.hash) };
    void app.watch(link, parsePeerServerParams(page.url.hash));
  }
  onMount(watch);
</script>

<RoomOrHall watching />
{#if app.place.at === 'notice'}
  <NoticePage
    kind={app.place.notice}
    detail={app.place.detail}
    onChoose={(choice) => (choice === 'home' ? void goto('#/') : watch())}
  />
{:else if app.place.at === 'home' || app.place.at === 'entering'}
  <EnteringRoom problem={app.problem} offersCheck={app.waitsForOwnServer} />
{/if}
