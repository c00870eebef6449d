<script lang="ts">
  import { getShareUrl } from '#ui/base/addresses/site-address-context.ts';
  import CopyField from '#ui/base/kit/controls/CopyField.svelte';
  import GuideLink from '#ui/base/site/GuideLink.svelte';
  import { embedIframeHtml } from './share-links.ts';

  /** Two fields to copy for sharing a page: its link, and the HTML of an iframe that embeds it. */
  interface Props {
    /** The address within the page, such as `#/lessons/who-takes-over`. */
    readonly hash: string;
    readonly title: string;
    /** Says what the link opens. */
    readonly label: string;
  }
  const { hash, title, label }: Props = $props();
  const shareUrl = getShareUrl();
</script>

{#key hash}
  <CopyField {label} text={shareUrl(hash)} />
  <CopyField
    label="This HTML shows it in your slides or your course page"
    text={embedIframeHtml(location.href, hash, title)}
  />
{/key}
<GuideLink to="embedding" title="Embedding Synod" />
