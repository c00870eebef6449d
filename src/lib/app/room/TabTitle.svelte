<script lang="ts">
  import DocumentTitle from '#ui/base/site/DocumentTitle.svelte';
  import type { TabStatus } from './tab-status.ts';

  /** The title and the icon of the browser's tab in a room. The site's icon comes back afterwards. */
  const { status }: { readonly status: TabStatus } = $props();
  const { title, icon } = $derived(status);

  // Modify the existing favicon link instead of adding one, because browsers choose differently among several.
  $effect(() => {
    const link = document.querySelector<HTMLLinkElement>('link[rel=icon]');
    if (!link || icon === null) return;
    const { href } = link;
    link.href = icon;
    return () => (link.href = href);
  });
</script>

<DocumentTitle {title} />
