<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** The button that freezes the room (stops all of its clocks) or unfreezes it. */
  interface Props {
    readonly isFrozen: boolean;
    readonly onFreeze: (isFrozen: boolean) => void;
  }
  const { isFrozen, onFreeze }: Props = $props();
</script>

<button
  class={['tool', { frozen: isFrozen }]}
  type="button"
  aria-keyshortcuts="f"
  title="A freeze stops every clock at once, so that you can explain what is on the screen (f)"
  onclick={() => onFreeze(!isFrozen)}
>
  <Icon name={isFrozen ? 'play' : 'snow'} /><Text value={isFrozen ? 'Unfreeze' : 'Freeze'} />
</button>

<style>
  /* Wide enough for both “Freeze” and “Unfreeze”, so that the neighbouring buttons do not move. */
  button {
    min-width: 5.4em;
  }

  .frozen {
    color: var(--surface);
    background: var(--ok);
  }
</style>
