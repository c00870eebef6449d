<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { radioGroupStep } from '../shortcuts.ts';

  /**
   * A radio group drawn as one row of buttons. The arrow keys select the neighbouring option. Tab also reaches each
   * option, because the arrow keys select every option on their way, which may inject a fault.
   */
  interface Props {
    readonly label: string;
    readonly options: readonly string[];
    readonly chosen: number;
    readonly onChoose: (index: number) => void;
  }
  const { label, options, chosen, onChoose }: Props = $props();
  let group: HTMLElement;

  function onKey(event: KeyboardEvent, from: number) {
    const step = radioGroupStep(event);
    if (step === null) return;
    // Stop the event here, because the time bar and the presenter's clicker use the same keys.
    event.stopPropagation();
    event.preventDefault();
    const index = (from + step + options.length) % options.length;
    group.querySelectorAll('button')[index]?.focus();
    onChoose(index);
  }
</script>

<div role="radiogroup" aria-label={label} bind:this={group}>
  {#each options as option, index (index)}
    <button
      class={['small', { primary: index === chosen }]}
      type="button"
      role="radio"
      aria-checked={index === chosen}
      onmousedown={(event) => event.preventDefault()}
      onkeydown={(event) => onKey(event, index)}
      onclick={() => onChoose(index)}
    >
      <Text value={option} />
    </button>
  {/each}
</div>

<style>
  div {
    display: flex;
    max-width: 100%;
    flex-wrap: wrap;
  }

  button {
    flex: 1 0 auto;
    padding-inline: 10px;
    outline-offset: -4px;
  }

  button:not(:first-child) {
    margin-left: -1px;
    border-start-start-radius: 0;
    border-end-start-radius: 0;
  }

  button:not(:last-child) {
    border-start-end-radius: 0;
    border-end-end-radius: 0;
  }
</style>
