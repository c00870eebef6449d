<script lang="ts">
  import type { Snippet } from 'svelte';
  import Wordmark from '#ui/base/kit/graphics/Wordmark.svelte';

  /** The bar above a lobby, a room, a simulated cluster and a saved run. It is always one row. */
  interface Props {
    /** A description of the current screen. It takes the width that the tools leave free. */
    readonly children: Snippet;
    /** Buttons with an icon and a word. The last is a `BarMenu`. */
    readonly tools: Snippet;
  }
  const { children, tools }: Props = $props();
</script>

<header class="toolbar">
  <span class="wordmark"><Wordmark /></span>
  <div class="about row">{@render children()}</div>
  <nav aria-label="Tools">{@render tools()}</nav>
</header>

<style>
  header {
    flex: none;
    gap: var(--s4);
    height: 52px;
    padding: 0 var(--s3) 0 var(--s4);
  }

  .wordmark {
    display: flex;
    font-size: var(--t-l);
  }

  .about {
    flex: 1;
    gap: var(--s4);
    min-width: 0;
  }

  nav {
    display: flex;
    flex: none;
    gap: 2px;
    align-items: center;
  }

  /* The bar styles its own buttons, because the same components look different on walls and in menus. */
  nav :global(button:not(dialog *, [role='group'] *)) {
    flex-direction: row;
    gap: var(--s2);
    padding: 0 var(--s3);
    font-size: var(--t-m);
    font-weight: var(--semibold);
    white-space: nowrap;
  }

  @media (--phone) {
    header {
      gap: var(--s1);
      height: 45px;
      padding: 0 var(--s1);
    }

    .wordmark {
      display: none;
    }

    .about {
      gap: var(--s1);
    }

    nav :global(button:not(dialog *, [role='group'] *)) {
      gap: var(--s1);
      padding: 0 var(--s2);
    }
  }

  @media (--phone-sideways) {
    header {
      --touch: 34px;

      height: 37px;
    }
  }
</style>
