<script lang="ts">
  /** The name of a page in the browser's tab and history. A tool that fills the window uses it without `Page`. */
  const { title }: { readonly title: string } = $props();
</script>

<svelte:head><title>{title} · Synod</title></svelte:head>
