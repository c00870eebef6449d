<script lang="ts">
  import type { Snippet } from 'svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import Icon from '../graphics/Icon.svelte';
  import Explained from '../glossary/Explained.svelte';
  import ErrorBoundary from './ErrorBoundary.svelte';

  /** A section that closes to one line. That line shows the `summary`. */
  interface Props {
    readonly title: string;
    readonly summary?: string;
    readonly children: Snippet;
    /** Whether it is open at first. */
    readonly open?: boolean;
  }
  let { title, summary = '', children, open = true }: Props = $props();
</script>

<section class="surface" class:closed={!open}>
  <header class="row">
    <h2>
      <button class="quiet" type="button" aria-expanded={open} onclick={() => (open = !open)}>
        <span class="turn"><Icon name="down" size={16} /></span>
        <Text value={title} />
      </button>
    </h2>
    {#if summary !== ''}<p class="small soft number"><Explained text={summary} /></p>{/if}
  </header>
  {#if open}<div class="content"><ErrorBoundary>{@render children()}</ErrorBoundary></div>{/if}
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    min-width: 0;
  }

  header {
    padding-right: var(--s3);
  }

  h2 {
    flex: none;
    font-size: var(--t-m);
  }

  h2 button {
    gap: var(--s1);
    padding: 0 var(--s2);
    font-weight: var(--bold);
  }

  h2 button:hover {
    background: transparent;
  }

  header p {
    flex: 1;
    min-width: 0;
    line-height: 1.25;
    text-align: right;
  }

  .turn {
    display: grid;
    color: var(--ink-faint);
    transition: rotate 120ms;
  }

  .closed .turn {
    rotate: -90deg;
  }

  .content {
    display: flex;
    flex-direction: column;
    gap: var(--s3);
    min-width: 0;
    padding: 0 var(--s3) var(--s3);
  }
</style>
