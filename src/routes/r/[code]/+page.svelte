<script lang="ts">
  import JoinPage from '#app/shell/JoinPage.svelte';
</script>

<JoinPage />
