<script lang="ts">
  /** Stands for `Explained`, which needs a browser. */
  const { text }: { readonly text: string } = $props();
</script>

{text}
