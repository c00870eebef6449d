<script lang="ts">
  import { page } from '$app/state';
  import AgendaLinkPage from '#features/workshop/ui/agenda/homework/AgendaLinkPage.svelte';
</script>

<AgendaLinkPage code={page.params.code ?? ''} />
