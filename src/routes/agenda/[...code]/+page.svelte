<script lang="ts">
  import { page } from '$app/state';
  import LinkPage from '#features/workshop/ui/agenda/homework/LinkPage.svelte';
</script>

<LinkPage code={page.params.code ?? ''} />
