<script lang="ts">
  import { goto } from '$app/navigation';
  import { page } from '$app/state';
  import WorldPage from '#ui/screens/alone/WorldPage.svelte';
  import { linked } from '#ui/screens/alone/scenarios.ts';

  const opening = $derived(linked(page.params.version ?? '', page.params.code ?? ''));
</script>

<WorldPage {opening} onClose={() => void goto('#/')} />
