<script lang="ts">
  import type { Snippet } from 'svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** A titled group of buttons in a `Menu`. An empty group is hidden. */
  const { title, children }: { readonly title: string; readonly children: Snippet } = $props();
</script>

<div class="group">
  <p class="soft"><Text value={title} /></p>
  {@render children()}
</div>

<style>
  .group {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }

  .group:not(:last-child) {
    padding-bottom: var(--s1);
    border-bottom: 1px solid var(--line);
  }

  .group:not(:has(:global(:is(button, input)))) {
    display: none;
  }

  /* Indents a button without an icon, so that its label lines up with the other labels. */
  .group :global(button:not(dialog *, li *, [role], :has(svg))) {
    text-indent: calc(20px + var(--s3));
  }

  p {
    padding: var(--s1) var(--s2) 0;
    font-size: var(--t-xs);
    font-weight: var(--semibold);
  }
</style>
