<script lang="ts">
  import type { Snippet } from 'svelte';

  /** The layout of a printable page. Its toolbar appears only on the screen. */
  const { tools, children }: { tools: Snippet; children: Snippet } = $props();
</script>

<header class="toolbar wrap">
  {@render tools()}
  <button class="primary" type="button" onclick={() => print()}>Print</button>
</header>
<main class="stack">{@render children()}</main>

<style>
  header {
    padding-block: var(--s2);
  }

  .primary {
    margin-left: auto;
  }

  main {
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s4);
    max-width: 46rem;
    margin-inline: auto;
    padding: var(--s5) var(--s4);
    overflow-wrap: anywhere;
  }

  main :global(section) {
    display: grid;
    gap: var(--s1);
    padding-top: var(--s3);
    border-top: 1px solid var(--line-strong);
    break-inside: avoid;
  }

  main :global(h2) {
    font-size: var(--t-l);
  }

  main :global([dir]) {
    white-space: pre-line;
  }

  @media print {
    /* Black on white, whatever the theme is. */
    :global(html:has(header.toolbar + main)) {
      color-scheme: light !important;
      background: white;
    }

    header {
      display: none;
    }

    main {
      max-width: none;
      padding: 0;
      font-size: 11pt;
    }
  }
</style>
