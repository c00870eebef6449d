<script lang="ts">
  import LoadErrorPage from '#ui/base/site/LoadErrorPage.svelte';
</script>

<LoadErrorPage />
