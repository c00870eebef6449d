<script lang="ts">
  import AgendasPage from '#lib/ui/agenda/AgendasPage.svelte';
</script>

<AgendasPage />
