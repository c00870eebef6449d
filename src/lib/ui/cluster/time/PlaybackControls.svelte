<script lang="ts">
  import { type TimeTravel, playbackRates } from './time-travel.svelte.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import PlayButton from './PlayButton.svelte';

  /** The time bar's controls, as in a video player: play, step, jump and speed. */
  const { timeTravel }: { readonly timeTravel: TimeTravel } = $props();
  const past = $derived(timeTravel.picture !== null);
  const speed = $derived(timeTravel.rate < 1 ? `1/${1 / timeTravel.rate}` : `${timeTravel.rate}×`);
</script>

{#snippet stepper(by: 1 | -1, stops: 'events' | 'milestones', title: string, keys: string)}
  {const icons = $derived(
    stops === 'events' ? (['earlier', 'later'] as const) : (['first', 'last'] as const),
  )}
  {const word = $derived(stops === 'events' ? 'Step' : 'Jump')}
  <button
    class="tool"
    type="button"
    aria-label="{word}: {title}"
    title="{title} ({keys})"
    disabled={!past && by > 0}
    onclick={() => (stops === 'events' ? timeTravel.stepEvent(by) : timeTravel.stepMilestone(by))}
  >
    <Icon name={icons[by > 0 ? 1 : 0]} /><Text value={word} />
  </button>
{/snippet}

<div class="controls">
  {@render stepper(-1, 'milestones', 'Earlier important event', 'Shift ←')}
  {@render stepper(-1, 'events', 'Earlier event', '←')}
  <PlayButton {timeTravel} />
  {@render stepper(1, 'events', 'Later event', '→')}
  {@render stepper(1, 'milestones', 'Later important event', 'Shift →')}
  <label class="number">
    <span><Text value="Speed {speed}" /></span>
    <input
      type="range"
      max={playbackRates.length - 1}
      value={playbackRates.indexOf(timeTravel.rate)}
      aria-valuetext={speed}
      oninput={({ currentTarget }) =>
        timeTravel.setRate(playbackRates[currentTarget.valueAsNumber] ?? 1)
      }
      onpointerup={({ currentTarget }) => currentTarget.blur()}
    />
  </label>
</div>

<style>
  .controls {
    display: flex;
    align-items: center;
    min-width: 0;
  }

  button:disabled {
    border-color: transparent;
  }

  label {
    position: relative;
    flex: 1 1 88px;
    width: 88px;
    min-width: 0;
    margin-left: var(--s1);
  }

  span {
    position: absolute;
    inset: 0 0 auto;
    font-size: var(--t-xs);
    text-align: center;
    white-space: nowrap;
    pointer-events: none;
  }

  input[type='range'] {
    display: block;
    margin: 0;
    translate: 0 7px;
  }
</style>
