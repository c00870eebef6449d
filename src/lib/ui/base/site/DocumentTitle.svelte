<script lang="ts">
  /** Sets the title in the browser's tab and history. Full-window tools use it directly, because they have no `Page`. */
  const { title }: { readonly title: string } = $props();
</script>

<svelte:head>
  <title>{title} · Synod</title>
</svelte:head>
