<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** A link from a screen to the guide that explains it. It opens a new tab, so nobody loses a seat, a run or a draft. */
  interface Props {
    /** The guide's id, and perhaps the anchor of a heading: `hosting#the-package`. */
    readonly to: string;
    /** Without a title, the link is the item *Guide* of a menu. */
    readonly title?: string;
  }
  const { to, title }: Props = $props();
</script>

<a
  class={title ? 'row tight small soft' : 'button'}
  href="#/guides/{to}"
  target="_blank"
  rel="noopener"
>
  <Icon name="book" size={title ? 16 : 20} /><Text value={title ? `Guide: ${title}` : 'Guide'} />
  <span class="unseen">(in a new tab)</span>
</a>

<style>
  a {
    position: relative;
    min-height: var(--touch);
  }

  .row {
    width: fit-content;
  }
</style>
