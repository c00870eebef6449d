<script lang="ts">
  import type { Snippet } from 'svelte';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** A part of a tab of the inspector. */
  interface Props {
    readonly title: string;
    /** A few words beside the title. */
    readonly summary?: string;
    readonly children: Snippet;
  }
  const { title, summary = '', children }: Props = $props();
</script>

<section>
  <header class="wrap spread">
    <h3><Text value={title} /></h3>
    {#if summary !== ''}
      <p class="small soft number"><Explained text={summary} /></p>
    {/if}
  </header>
  {@render children()}
</section>

<style>
  section {
    display: flex;
    flex: none;
    flex-direction: column;
    gap: var(--s2);
    min-width: 0;
  }

  header {
    gap: 0 var(--s2);
    align-items: baseline;
  }

  h3 {
    font-size: var(--t-l);
  }

  /* A long log gets its own scrollbar, so that it does not push the next sections far down. */
  section :global(.framed) {
    flex: none;
    max-height: max(180px, 42dvh);
  }
</style>
