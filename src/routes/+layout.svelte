<script lang="ts">
  import { onMount, tick, type Snippet } from 'svelte';
  import AppLoader from '#app/pages/AppLoader.svelte';
  import UpgradeWatcher from '#ui/base/upgrade/UpgradeWatcher.svelte';

  const { children }: { children: Snippet } = $props();

  // Exclude SvelteKit's screen-reader announcer from translation, which would replace the text node that it updates.
  onMount(async () => {
    await tick();
    document.getElementById('svelte-announcer')?.setAttribute('translate', 'no');
  });
</script>

<AppLoader {children} />
<UpgradeWatcher />
