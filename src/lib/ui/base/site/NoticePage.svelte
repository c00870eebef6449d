<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import Notice from '#ui/base/kit/Notice.svelte';
  import { noticeTexts } from '#ui/base/kit/text/notices.ts';
  import Page from './Page.svelte';

  /** A notice as a page of the site. */
  const props: ComponentProps<typeof Notice> = $props();
</script>

<Page title={noticeTexts[props.kind].title}>
  {#snippet heading()}<Notice {...props} />{/snippet}
</Page>
