<script lang="ts">
  import AboutPage from '#app/home/AboutPage.svelte';
</script>

<AboutPage />
