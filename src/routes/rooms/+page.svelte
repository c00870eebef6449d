<script lang="ts">
  import RoomsPage from '#app/shell/RoomsPage.svelte';
</script>

<RoomsPage />
