<script lang="ts">
  import { offeredWords } from '#runtime/controls/sample-commands.ts';
  import { valueColour } from '#ui/base/kit/graphics/colours.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';

  /** A button for each offered word, in the colour that the word has on the stage. */
  interface Props {
    /** The word that the copies have. Its button stays in its place, and gets a check mark. */
    readonly present?: string | null;
    readonly disabled: boolean;
    readonly onPress: (word: string) => void;
  }
  const { present = null, disabled, onPress }: Props = $props();
</script>

<fieldset {disabled} aria-label="Words for lunch">
  {#each offeredWords as word (word)}
    <button
      type="button"
      translate="no"
      aria-current={word === present}
      style:--colour={valueColour(word)}
      onclick={() => onPress(word)}
    >
      {word}
      {#if word === present}
        <span class="mark"><Icon name="check" size={12} /></span>
      {/if}
    </button>
  {/each}
</fieldset>

<style>
  fieldset {
    display: flex;
    gap: inherit;
  }

  button {
    position: relative;
    flex: auto;
    min-width: var(--touch);
    min-height: 0;
    padding-inline: var(--s2);
  }

  button:enabled {
    color: var(--on-term);
    background: var(--colour);
  }

  button:enabled:active {
    filter: brightness(0.9);
  }

  .mark {
    position: absolute;
    top: -4px;
    right: -4px;
    display: flex;
    padding: 2px;
    color: var(--surface);
    background: var(--ink);
    border-radius: 50%;
  }
</style>
