<script lang="ts">
  import { onMount, tick, type Snippet } from 'svelte';
  import AppLoader from '#app/pages/AppLoader.svelte';
  import UpgradeWatcher from '#ui/base/upgrade/UpgradeWatcher.svelte';

  const { children }: { children: Snippet } = $props();

  // SvelteKit tells screen readers each new title by changing one text node, which a translator would replace.
  onMount(async () => {
    await tick();
    document.getElementById('svelte-announcer')?.setAttribute('translate', 'no');
  });
</script>

<AppLoader {children} />
<UpgradeWatcher />
