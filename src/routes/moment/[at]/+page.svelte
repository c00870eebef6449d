<script lang="ts">
  import MomentPage from '#ui/screens/saved-run/MomentPage.svelte';
</script>

<MomentPage />
