<script lang="ts">
  import HomePage from '#app/shell/HomePage.svelte';
</script>

<HomePage />
