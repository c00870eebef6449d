<script lang="ts">
  import JoinPage from '#app/pages/JoinPage.svelte';
</script>

<JoinPage />
