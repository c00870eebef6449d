<script lang="ts">
  import ProtocolsPage from '#features/reference/protocol-pages/ProtocolsPage.svelte';
</script>

<ProtocolsPage />
