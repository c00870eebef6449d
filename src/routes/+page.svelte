<script lang="ts">
  import HomePage from '#app/pages/HomePage.svelte';
</script>

<HomePage />
