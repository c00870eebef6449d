<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  const { hash = location.hash }: { readonly hash?: string } = $props();
</script>

<!-- A link from the embedded view (embed.html) to the full site. Links in that view open in a new tab. -->
<a class="button quiet" href={hash}><Icon name="link" /><Text value="Open in Synod" /></a>

<style>
  /* Styles the link like the compact toolbar buttons beside it, which leaves more width for the title. */
  a {
    flex-direction: column;
    gap: 1px;
    padding: 2px 6px;
    font-size: var(--t-xs);
    font-weight: var(--regular);
    line-height: 1.1;
  }
</style>
