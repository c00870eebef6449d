<script lang="ts">
  import RoomsPage from '#app/pages/RoomsPage.svelte';
</script>

<RoomsPage />
