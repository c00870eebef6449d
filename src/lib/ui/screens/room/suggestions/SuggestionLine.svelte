<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { Suggestion, SuggestionActions } from './suggestion.ts';

  /** A demo's next thing to try. The line keeps its height, so that the ring does not jump. */
  interface Props {
    readonly suggestion: Suggestion;
    readonly actions: SuggestionActions;
    readonly onClose: () => void;
  }
  const { suggestion, actions, onClose }: Props = $props();
  let line: HTMLElement;
  let button = $state<HTMLElement>();

  // While there is only something to watch, the line holds the focus, so that Tab leads to its next button.
  $effect.pre(() => {
    if (!suggestion.button && document.activeElement === button)
      line.focus({ preventScroll: true });
  });
</script>

<section bind:this={line} class="choices row wash-ok" aria-label="Try next" tabindex="-1">
  <p>
    <span role="status"><Text value={suggestion.text} /></span>
    {#if suggestion.shortcut}
      {const { label, press } = $derived(suggestion.shortcut)}
      <button class="quiet shortcut" type="button" onclick={() => press(actions)}>
        <Text value={label} />
      </button>
    {/if}
  </p>
  {#if suggestion.button}
    <button
      bind:this={button}
      class="primary"
      type="button"
      data-advances
      onclick={() => suggestion.button?.press(actions)}
    >
      <span class="ellipsis"><Text value={suggestion.button.label} /></span>
    </button>
  {/if}
  <button class="quiet close" type="button" aria-label="Close the suggestions" onclick={onClose}>
    <Icon name="close" size={16} />
  </button>
</section>

<style>
  section {
    gap: var(--s3);
    min-height: 44px;
    padding-left: var(--s3);
    line-height: 1.2;
    border-radius: var(--radius);
    outline-offset: -2px;
  }

  p {
    color: var(--ink);
  }

  button {
    flex: none;
    max-width: 50%;
    min-height: 34px;
    padding: 0 var(--s3);
  }

  .close {
    align-self: stretch;
    margin-left: auto;
  }

  button.shortcut {
    max-width: none;
    min-height: 24px;
    margin-block: -5px;
    padding: 0 2px;
    font-size: inherit;
    font-weight: var(--regular);
    text-decoration: underline;
  }

  @media (--phone) {
    section {
      gap: 0;
      padding-left: var(--s2);
      font-size: var(--t-xs);
    }

    p {
      flex: 1;
      padding-right: var(--s1);
    }

    button {
      padding: 0 var(--s2);
      font-size: inherit;
    }
  }
</style>
