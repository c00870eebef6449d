<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { joinHintsFor } from './join-help.ts';

  /** The usual reasons why a phone cannot open the invitation. */
  const { url, open }: { readonly url: string; readonly open: boolean } = $props();
</script>

<details class="small" {open}>
  <summary>If phones cannot join</summary>
  <ul>
    {#each joinHintsFor(url) as hint, i (hint)}
      <li data-spare={-i}><Text value={hint} /></li>
    {/each}
  </ul>
</details>

<style>
  summary {
    font-weight: var(--semibold);
  }

  ul {
    padding-left: 1.2em;
    list-style: disc;
  }
</style>
