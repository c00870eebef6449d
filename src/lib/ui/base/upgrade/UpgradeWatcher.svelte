<script lang="ts">
  import { onMount } from 'svelte';
  import { navigating, updated } from '$app/state';
  import { scheduleOfflineCopy } from '#runtime/version/offline-copy.ts';
  import { upgradeMonitor } from './upgrade-monitor.svelte.ts';
  import UpgradeNote from './UpgradeNote.svelte';

  /** Runs on every page: maintains the offline cache, and tells the user when a reload is needed. */
  onMount(scheduleOfflineCopy);
  onMount(() => upgradeMonitor.watch());

  // If an upgrade has removed the next page's code, SvelteKit falls back to a full navigation. But browsers do not
  // reload when only the hash changes, so we reload explicitly.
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
