<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { TimeTravel } from './time-travel.svelte.ts';

  /** The button that plays or pauses this screen's view. With `isBrief`, it shows only its icon, for a wall. */
  interface Props {
    readonly timeTravel: TimeTravel;
    readonly isBrief?: boolean;
  }
  const { timeTravel, isBrief = false }: Props = $props();
  const isPlaying = $derived(timeTravel.isPlaying || timeTravel.picture === null);
  const pause = $derived(timeTravel.isOpen ? 'Pause my view' : 'Pause time');
</script>

<button
  class={isBrief ? 'quiet' : 'tool'}
  type="button"
  title="Space"
  aria-label={isPlaying ? pause : 'Play'}
  onclick={() => timeTravel.toggle()}
>
  <Icon name={isPlaying ? 'pause' : 'play'} />
  {#if !isBrief}<Text value={isPlaying ? 'Pause' : 'Play'} />{/if}
</button>

<style>
  /* Wide enough for both "Play" and "Pause", so that the neighbouring buttons do not shift. */
  .tool {
    min-width: 4.4em;
    border-color: var(--line-strong);
  }
</style>
