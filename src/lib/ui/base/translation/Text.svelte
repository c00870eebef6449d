<script lang="ts">
  import { untrack } from 'svelte';
  import { createTextWriter } from './text-writer.ts';

  /** Renders a text that still updates after the browser has translated the page. `null` and `undefined` show nothing. */
  const { value }: { readonly value: string | number | null | undefined } = $props();
  const text = $derived(String(value ?? ''));
  const firstText = untrack(() => text);

  function follow(span: HTMLElement) {
    const write = createTextWriter(span);
    // Write the text before other effects run, because some of them measure it.
    $effect.pre(() => write(text));
  }
</script>

<span {@attach follow}>{firstText}</span>

<style>
  /* An empty span would add a gap in a flex or grid container. */
  span:empty {
    display: none;
  }
</style>
