<script lang="ts">
  import Failed from '#ui/base/site/Failed.svelte';
</script>

<Failed />
