<script lang="ts">
  import { page } from '$app/state';
  import LiePage from '#features/own-code/ui/own-lie/LiePage.svelte';
</script>

<LiePage link={page.params.link ?? ''} />
