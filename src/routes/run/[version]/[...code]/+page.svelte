<script lang="ts">
  import { goto } from '$app/navigation';
  import { page } from '$app/state';
  import SimulationPage from '#ui/screens/alone/SimulationPage.svelte';
  import { setupFromLink } from '#ui/screens/alone/setups/scenarios.ts';

  const setup = $derived(setupFromLink(page.params.version ?? '', page.params.code ?? ''));
</script>

<SimulationPage {setup} onClose={() => void goto('#/')} />
