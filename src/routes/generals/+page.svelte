<script lang="ts">
  import Exhibit from '#lib/components/generals/Exhibit.svelte';
</script>

<Exhibit />
