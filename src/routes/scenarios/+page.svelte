<script lang="ts">
  import ScenariosPage from '#app/home/ScenariosPage.svelte';
</script>

<ScenariosPage />
