<script lang="ts">
  import Explained from '#ui/base/kit/glossary/Explained.svelte';

  /** Renders a text, and formats the parts between backticks as code. */
  const { text }: { readonly text: string } = $props();
</script>

{#each text.split('`') as part, i (i)}
  {#if i % 2 === 1}<code translate="no">{part}</code>{:else}<Explained text={part} />{/if}
{/each}
