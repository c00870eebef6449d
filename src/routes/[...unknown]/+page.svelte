<script lang="ts">
  import NotFound from '#ui/base/site/NotFound.svelte';
</script>

<NotFound what="page" />
