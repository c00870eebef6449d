<script lang="ts">
  import Wordmark from '#ui/base/kit/graphics/Wordmark.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** Shown in an iframe that has nothing to play. `why` is a sentence that gives the reason. */
  const { why }: { readonly why: string } = $props();
</script>

<main>
  <h1 translate="no"><Wordmark /></h1>
  <p><Text value={why} /></p>
  <a class="button" href="#/"><Text value="Open Synod" /></a>
</main>

<style>
  main {
    display: grid;
    gap: var(--s4);
    place-content: center;
    justify-items: center;
    min-height: 100dvh;
    padding: var(--s4);
    text-align: center;
  }
</style>
