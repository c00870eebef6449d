<script lang="ts">
  import AgendasPage from '#features/workshop/ui/agenda/editor/AgendasPage.svelte';
</script>

<AgendasPage />
