<script lang="ts">
  import WorkshopMomentPage from '#ui/screens/saved-run/WorkshopMomentPage.svelte';
</script>

<WorkshopMomentPage />
