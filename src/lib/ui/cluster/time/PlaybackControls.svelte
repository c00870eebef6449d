<script lang="ts">
  import { type TimeTravel, playbackRates } from './time-travel.svelte.ts';
  import { milestonesOf } from './stage-history.ts';
  import { timeBarAction } from '#ui/base/kit/shortcuts.ts';
  import Icon from '#ui/base/kit/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** The buttons and keys of a video player. */
  interface Props {
    readonly timeTravel: TimeTravel;
    /** For a wall: one button, and all the keys. */
    readonly isBrief?: boolean;
  }
  const { timeTravel, isBrief = false }: Props = $props();
  const past = $derived(timeTravel.picture !== null);
  const speed = $derived(timeTravel.rate < 1 ? `1/${1 / timeTravel.rate}` : `${timeTravel.rate}×`);
  const isPlaying = $derived(timeTravel.isPlaying || !past);
  const pause = $derived(timeTravel.isOpen ? 'Pause my view' : 'Pause time');

  function onkeydown(event: KeyboardEvent) {
    // A picture may use the arrow keys itself.
    if (event.defaultPrevented) return;
    const action = timeBarAction(event, event.target ?? document);
    if (action === null || (action === 'live' && !past)) return;
    event.preventDefault();
    const stops = event.shiftKey ? 'milestones' : 'events';
    if (action === 'play') timeTravel.toggle();
    if (action === 'start') timeTravel.show(-Infinity);
    if (action === 'live') timeTravel.live();
    if (action === 'earlier') step(-1, stops);
    if (action === 'later') step(1, stops);
  }

  function step(by: 1 | -1, stops: 'events' | 'milestones') {
    if (stops === 'events') return timeTravel.stepEvent(by);
    const all = milestonesOf(timeTravel.run);
    timeTravel.stepMilestone(
      by,
      all.map(({ moment }) => moment),
    );
  }
</script>

<svelte:window {onkeydown} />

{#snippet stepper(by: 1 | -1, stops: 'events' | 'milestones', title: string, keys: string)}
  {@const icons =
    stops === 'events' ? (['earlier', 'later'] as const) : (['first', 'last'] as const)}
  <button
    class="tool {stops}"
    type="button"
    aria-label={title}
    title="{title} ({keys})"
    disabled={!past && by > 0}
    onclick={() => step(by, stops)}
  >
    <Icon name={icons[by > 0 ? 1 : 0]} /><Text value={stops === 'events' ? 'Step' : 'Jump'} />
  </button>
{/snippet}

{#if isBrief}
  <button
    class="quiet"
    type="button"
    title="Space"
    aria-label={isPlaying ? pause : 'Play'}
    onclick={() => timeTravel.toggle()}
  >
    <Icon name={isPlaying ? 'pause' : 'play'} />
  </button>
{:else}
  <div class="controls" class:past>
    {@render stepper(-1, 'milestones', 'Earlier important event', 'Shift ←')}
    {@render stepper(-1, 'events', 'Earlier event', '←')}
    <button class="tool play" type="button" title="Space" onclick={() => timeTravel.toggle()}>
      <Icon name={isPlaying ? 'pause' : 'play'} /><Text value={isPlaying ? pause : 'Play'} />
    </button>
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
          timeTravel.setRate(playbackRates[currentTarget.valueAsNumber] ?? 1)}
        onpointerup={({ currentTarget }) => currentTarget.blur()}
      />
    </label>
  </div>
{/if}

<style>
  .controls {
    display: flex;
    align-items: center;
    margin-left: calc(-1 * var(--s2));
  }

  button:disabled {
    border-color: transparent;
  }

  /* Its longest words fit, so that its neighbours keep their places. */
  .play {
    min-width: 7.6em;
    border-color: var(--line-strong);
  }

  label {
    position: relative;
    flex: 0 1 120px;
    width: 120px;
    min-width: 0;
    margin-left: var(--s2);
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

  @media (--phone) {
    .controls {
      margin: 0;
    }

    .past {
      order: 2;
      flex: 1 0 100%;
      min-width: 0;
      justify-content: space-between;
    }

    .controls:not(.past) > :not(.play) {
      display: none;
    }
  }

  @media (--phone-sideways) {
    .past {
      flex: none;
      order: 0;
    }
  }
</style>
