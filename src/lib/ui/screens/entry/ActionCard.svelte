<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import type { IconName } from '#ui/base/kit/graphics/icons.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** A card for one action that a visitor can take, with a heading, a description, and a form or button. */
  interface Props {
    readonly icon: IconName;
    readonly title: string;
    readonly text?: string;
    /** The card's element id, so that links can point to it. */
    readonly id?: string;
    readonly children: Snippet;
  }
  const { icon, title, text, id, children }: Props = $props();
</script>

<section class="surface" {id}>
  <h2 class="row"><Icon name={icon} /><Text value={title} /></h2>
  {#if text}
    <p class="soft"><Text value={text} /></p>
  {/if}
  {@render children()}
</section>

<style>
  section {
    --touch: 44px;
    display: flex;
    flex-direction: column;
    gap: var(--s2);
    min-width: 0;
    padding: var(--s4) 20px 20px;
    scroll-margin-top: var(--s4);
  }

  h2 {
    font-size: var(--t-l);
  }

  /* Pushes the button to the bottom, so that the buttons of neighbouring cards line up. */
  p {
    margin-bottom: auto;
    padding-bottom: var(--s1);
    text-wrap: pretty;
  }
</style>
