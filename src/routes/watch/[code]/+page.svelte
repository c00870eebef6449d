<script lang="ts">
  import WatchPage from '#app/pages/WatchPage.svelte';
</script>

<WatchPage />
