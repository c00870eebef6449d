<script lang="ts">
  import { onMount } from 'svelte';
  import { goto } from '$app/navigation';
  import { page } from '$app/state';
  import NoticePage from '#ui/base/site/NoticePage.svelte';
  import Title from '#ui/base/site/Title.svelte';
  import { founderIn, placeIn } from '#ui/base/addresses/addresses.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { getApp } from './context.ts';
  import Inside from './Inside.svelte';

  /** What a link to watch shows: the room of the address, without a seat. */
  const app = getApp();
  function watch(): void {
    const link = { code: page.params.code ?? '', founder: founderIn(page.url.hash) };
    void app.watch(link, placeIn(page.url.hash));
  }
  onMount(watch);
</script>

<Inside watching />
{#if app.place.at === 'trouble'}
  <NoticePage
    kind={app.place.trouble}
    detail={app.place.detail}
    onChoose={(choice) => (choice === 'home' ? void goto('#/') : watch())}
  />
{:else if app.place.at === 'home' || app.place.at === 'entering'}
  <Title title="Entering the room" />
  <p class="entering" role="status"><Text value={app.problem || 'Entering the room…'} /></p>
{/if}
