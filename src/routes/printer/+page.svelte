<script lang="ts">
  import PrinterPage from '#features/printer/ui/PrinterPage.svelte';
</script>

<PrinterPage />
