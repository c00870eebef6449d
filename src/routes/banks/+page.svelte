<script lang="ts">
  import BanksPage from '#features/banks/ui/BanksPage.svelte';
</script>

<BanksPage />
