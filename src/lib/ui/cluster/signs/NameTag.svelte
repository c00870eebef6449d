<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';

  /** The name of a replica, on one line. The user's own replica gets a dark, rounded background. */
  const { text, isMine = false }: { readonly text: string; readonly isMine?: boolean } = $props();
</script>

<bdi class="name ellipsis" class:mine={isMine}><Text value={text} /></bdi>

<style>
  .name {
    display: block;
    max-width: 100%;
    font-weight: var(--bold);
    line-height: 1.35;
  }

  .mine {
    padding-inline: 0.5em;
    color: var(--surface);
    background: var(--ink);
    border-radius: 1em;
  }
</style>
