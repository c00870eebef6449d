<script lang="ts">
  import { onMount, tick, type Snippet } from 'svelte';
  import AppLoader from '#app/pages/AppLoader.svelte';
  import { guardDoublePresses } from '#ui/base/kit/double-press.ts';
  import UpgradeWatcher from '#ui/base/upgrade/UpgradeWatcher.svelte';
  import WorkWatcher from '#ui/base/work/WorkWatcher.svelte';

  const { children }: { children: Snippet } = $props();

  onMount(guardDoublePresses);

  // Exclude SvelteKit's screen-reader announcer from translation, which would replace the text node that it updates.
  onMount(async () => {
    await tick();
    document.getElementById('svelte-announcer')?.setAttribute('translate', 'no');
  });
</script>

<WorkWatcher />
<AppLoader {children} />
<UpgradeWatcher />
