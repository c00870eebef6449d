<script lang="ts">
  import { onMount } from 'svelte';
  import { navigating, updated } from '$app/state';
  import { scheduleOfflineCopy } from '#runtime/version/offline-copy.ts';
  import { upgradeMonitor } from './upgrade-monitor.svelte.ts';
  import UpgradeNote from './UpgradeNote.svelte';

  /** On every page: keeps the copy for use without a network, and says when a reload is needed. */
  onMount(scheduleOfflineCopy);
  onMount(() => upgradeMonitor.watch());

  // If the code of the next page is gone after an upgrade, SvelteKit lets the browser open its address. But for the
  // browser, an address that differs only after the `#` needs no load.
  $effect(() => {
    if (!updated.current) return;
    if (navigating.to) history.replaceState(history.state, '', navigating.to.url);
    location.reload();
  });
</script>

{#if upgradeMonitor.note}<UpgradeNote
    kind={upgradeMonitor.note}
    onClose={() => upgradeMonitor.dismiss()}
  />{/if}
