<script lang="ts">
  import { onMount } from 'svelte';
  import { navigating, updated } from '$app/state';
  import { onMissingChunk } from '#runtime/version/missing-chunks.ts';
  import { upgradeMonitor } from './upgrade-monitor.svelte.ts';
  import UpgradeNote from './UpgradeNote.svelte';

  /** Runs on every page: tells the user when a reload is needed. */
  onMount(() => upgradeMonitor.watch());

  /** The page to which the tab was navigating when some code did not load. */
  let missingPage = $state<string>();
  onMount(() => onMissingChunk(() => (missingPage = navigating.to?.url.href)));

  // If an upgrade has removed the next page's code, SvelteKit falls back to a full navigation. But browsers do not
  // reload when only the hash changes, so we reload explicitly. `updated` alone is no reason for that: it stays set,
  // and the tab may be in a room by now.
  $effect(() => {
    if (!updated.current || !missingPage || missingPage !== navigating.to?.url.href) return;
    history.replaceState(history.state, '', missingPage);
    location.reload();
  });
</script>

{#if upgradeMonitor.note}
  <UpgradeNote kind={upgradeMonitor.note} onClose={() => upgradeMonitor.dismiss()} />
{/if}
