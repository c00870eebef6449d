<script lang="ts">
  import SearchPage from '#app/search/SearchPage.svelte';
</script>

<SearchPage />
