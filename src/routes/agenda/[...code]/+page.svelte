<script lang="ts">
  import { page } from '$app/state';
  import LinkPage from '#lib/ui/agenda/LinkPage.svelte';
</script>

<LinkPage code={page.params.code ?? ''} />
