<script lang="ts">
  import type { Snippet } from 'svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** An answer after its letter. The box keeps the letter apart from an answer that begins with "A". */
  interface Props {
    readonly letter: string;
    readonly text: string;
    /** Remarks after the text. */
    readonly children?: Snippet;
  }
  const { letter, text, children }: Props = $props();
</script>

<span class="lettered">
  <b translate="no">{letter}</b>
  <span>
    <bdi dir="auto"><Text value={text} /></bdi> {@render children?.()}
  </span>
</span>

<style>
  .lettered {
    display: flex;
    flex: 1;
    gap: 0.5em;
    align-items: baseline;
    min-width: 0;
  }

  b {
    flex: none;
    width: 1.3em;
    text-align: center;
    border-radius: 0.2em;
    outline: 1px solid;
    outline-offset: -1px;
  }
</style>
