<script lang="ts">
  import type { Snippet } from 'svelte';
  import AppLoader from '#app/shell/AppLoader.svelte';
  import Upkeep from '#ui/base/upgrade/Upkeep.svelte';

  const { children }: { children: Snippet } = $props();
</script>

<AppLoader {children} />
<Upkeep />
