<script lang="ts">
  import LearnPage from '#features/workshop/ui/learn/LearnPage.svelte';
</script>

<LearnPage />
