<script lang="ts">
  import { onMount } from 'svelte';
  import { goto } from '$app/navigation';
  import { page } from '$app/state';
  import { runRequestMessage } from '#runtime/replay/workshop-file.ts';
  import Page from '#ui/base/site/Page.svelte';
  import RunFileLoader from './RunFileLoader.svelte';
  import SavedRunPlayer from './SavedRunPlayer.svelte';
  import type { SavedRoom } from './saved-room.svelte.ts';

  /**
   * Shows one moment of a recorded workshop. The workshop's HTML file opens this page, and sends the run by
   * `postMessage`.
   */
  let saved = $state.raw<SavedRoom | null>(null);
  const at = $derived(Number(page.params.at) || 0);
  let replay = $state<RunFileLoader>();
  onMount(() => (window.opener as Window | null)?.postMessage(runRequestMessage, '*'));

  function onmessage({ source, data }: MessageEvent<unknown>) {
    if (source === window.opener && typeof data === 'string')
      void replay?.watch(new File([data], 'the workshop'));
  }
</script>

<svelte:window {onmessage} />

{#if saved}
  <SavedRunPlayer {saved} {at} onClose={() => void goto('#/')} />
{:else}
  <Page title="A moment of your workshop" section="rooms">
    <RunFileLoader bind:this={replay} {at} onShow={(room) => (saved = room)} />
  </Page>
{/if}
