<script lang="ts">
  import Preflight from '#ui/screens/preflight/Preflight.svelte';
</script>

<Preflight />
