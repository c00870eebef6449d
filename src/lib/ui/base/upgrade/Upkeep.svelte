<script lang="ts">
  import { onMount } from 'svelte';
  import { navigating, updated } from '$app/state';
  import { keepOfflineCopy } from '#runtime/version/offline-copy.ts';
  import { upgrade } from './upgrade.svelte.ts';
  import UpgradeNote from './UpgradeNote.svelte';

  /** On every page: keeps the copy for use without a network, and says when a reload is needed. */
  onMount(keepOfflineCopy);
  onMount(() => upgrade.watch());

  // If the code of the next page is gone after an upgrade, SvelteKit lets the browser open its address. But for the
  // browser, an address that differs only after the `#` needs no load.
  $effect(() => {
    if (!updated.current) return;
    if (navigating.to) history.replaceState(history.state, '', navigating.to.url);
    location.reload();
  });
</script>

{#if upgrade.note}<UpgradeNote kind={upgrade.note} onClose={() => upgrade.dismiss()} />{/if}
