<script lang="ts">
  import { valueColour } from '#ui/base/kit/graphics/colours.ts';

  /** A sample word, in the colour that it has on every screen. */
  const { word }: { readonly word: string } = $props();
</script>

<b translate="no" style:background={valueColour(word)}>{word}</b>

<style>
  b {
    display: inline-block;
    padding: 0.1em 0.4em;
    color: var(--on-term);
    border: 1px solid var(--ink);
    border-radius: 0.4em;
  }
</style>
