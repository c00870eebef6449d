<script lang="ts">
  import Exhibit from '#features/reference/exhibits/generals/Exhibit.svelte';
</script>

<Exhibit />
