<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** A row in a list of settings. It says what is chosen, and a press on it shows the choices. */
  interface Props {
    readonly title: string;
    readonly chosen: string;
    readonly children: Snippet;
  }
  const { title, chosen, children }: Props = $props();
  let isOpen = $state(false);

  function revealRow(choices: HTMLElement) {
    choices.parentElement?.scrollIntoView({ block: 'nearest' });
  }
</script>

<div class="setting">
  <button class="quiet" type="button" aria-expanded={isOpen} onclick={() => (isOpen = !isOpen)}>
    <Text value={title} />
    <span class="soft ellipsis"><Text value={chosen} /></span>
    <Icon name={isOpen ? 'up' : 'down'} size={16} />
  </button>
  {#if isOpen}<div class="choices stack" {@attach revealRow}>{@render children()}</div>{/if}
</div>

<style>
  .setting {
    min-width: 0;
    border-top: 1px solid var(--line);
  }

  button {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    width: 100%;
    min-height: max(40px, var(--touch));
    padding-inline: var(--s1);
    outline-offset: -2px;
  }

  .soft {
    font-weight: var(--regular);
    text-align: right;
  }

  .choices {
    padding-bottom: var(--s3);
  }
</style>
