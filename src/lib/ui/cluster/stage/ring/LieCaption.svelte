<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** The line below the picture of a lie or a fork. It says what the circles show, and has the button that ends the picture. */
  interface Props {
    readonly text: string;
    readonly of: 'lie' | 'fork';
    readonly onClose: (() => void) | undefined;
  }
  const { text, of, onClose }: Props = $props();
</script>

<div class="caption">
  <p class="wash-fail">
    <Text value={text} />
    {#if onClose}
      <button
        class="quiet"
        type="button"
        aria-label="Close the picture of the {of}"
        onclick={onClose}
      >
        <Icon name="close" size={16} />
      </button>
    {/if}
  </p>
</div>

<style>
  .caption {
    position: absolute;
    inset: auto 0 0;
    display: flex;
    justify-content: center;
    height: 2.5em;
  }

  p {
    display: flex;
    align-items: center;
    padding-inline: 0.8em;
    font-size: max(1em, min(var(--t-m), 3.4vw));
    font-weight: var(--semibold);
    line-height: 1.05;
    border-radius: 2em;
  }

  button {
    align-self: stretch;
    min-height: 0;
    margin-right: -0.8em;
    padding: 0 0.8em;
    border-radius: 2em;
  }
</style>
