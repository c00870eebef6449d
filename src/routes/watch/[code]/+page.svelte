<script lang="ts">
  import WatchPage from '#app/shell/WatchPage.svelte';
</script>

<WatchPage />
