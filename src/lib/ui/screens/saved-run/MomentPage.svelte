<script lang="ts">
  import { onMount } from 'svelte';
  import { goto } from '$app/navigation';
  import { page } from '$app/state';
  import Page from '#ui/base/site/Page.svelte';
  import RunFile from './RunFile.svelte';
  import PlayedRoom from './PlayedRoom.svelte';
  import { runWanted } from './workshop-file.ts';
  import type { SavedRoom } from './saved-room.ts';

  /** A moment of a workshop. The run comes from the workshop's file, whose link has opened this page. */
  let saved = $state.raw<SavedRoom | null>(null);
  let replay = $state<RunFile>();
  onMount(() => (window.opener as Window | null)?.postMessage(runWanted, '*'));

  function onmessage({ source, data }: MessageEvent<unknown>) {
    if (source === window.opener && typeof data === 'string')
      void replay?.watch(new File([data], 'the workshop'));
  }
</script>

<svelte:window {onmessage} />

{#if saved}
  <PlayedRoom {saved} at={Number(page.params.at) || 0} onClose={() => void goto('#/')} />
{:else}
  <Page title="A moment of your workshop" section="rooms">
    <RunFile bind:this={replay} onShow={(room) => (saved = room)} />
  </Page>
{/if}
