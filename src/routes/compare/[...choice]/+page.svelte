<script lang="ts">
  import { goto } from '$app/navigation';
  import { page } from '$app/state';
  import SideBySide from '#features/reference/explore/comparison/SideBySide.svelte';
  import {
    comparisonAddress,
    parseComparisonPath,
  } from '#features/reference/explore/comparison/side-by-side.ts';

  const comparison = $derived(parseComparisonPath(page.params.choice ?? ''));
  const inPlace = { replace: true, reset: false };
</script>

<SideBySide {comparison} onChange={(next) => void goto(comparisonAddress(next), inPlace)} />
