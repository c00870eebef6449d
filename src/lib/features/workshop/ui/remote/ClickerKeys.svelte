<script lang="ts">
  import { clickerAction } from '#ui/base/kit/shortcuts.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { LessonControls } from '#features/workshop/in-room/lesson-controls.svelte.ts';

  /** Turns the keys of a presentation clicker into commands. It also shows why any key or button press was ignored. */
  interface Props {
    readonly controls: LessonControls;
    /** Whether lessons are running or ready to start. If not, the keys keep their default action, such as scrolling. */
    readonly isOn: boolean;
    readonly isWall: boolean;
    /** Whether this screen is blank. */
    readonly isBlank: boolean;
    readonly onBlank: (isBlank: boolean) => void;
  }
  const { controls, isOn, isWall, isBlank, onBlank }: Props = $props();

  /** The debounce interval, in ms: some clickers send a held key as repeated presses. */
  const heldMs = 400;
  const shownMs = 4_000;
  let last = { key: '', at: -Infinity };

  function onkeydowncapture(event: KeyboardEvent) {
    const action = isOn ? clickerAction(event, event.target ?? document, isWall) : null;
    if (action === null) return;
    event.preventDefault();
    event.stopPropagation();
    const isHeld = event.repeat || (event.key === last.key && event.timeStamp - last.at < heldMs);
    last = { key: event.key, at: event.timeStamp };
    if (action === 'ignore') return;
    // Only *Next* is debounced. Going back loses no vote and no count, so it may be fast.
    if (isHeld && action === 'next') controls.ignore('held');
    else if (event.repeat) return;
    // While the wall is blank, a press only shows it again, since nobody could see a new step.
    else if (action === 'blank' || isBlank) onBlank(!isBlank);
    else void controls.dispatch({ type: action });
  }

  $effect(() => {
    if (!controls.ignored) return;
    const timer = setTimeout(() => controls.ignore(null), shownMs);
    return () => clearTimeout(timer);
  });
</script>

<svelte:window {onkeydowncapture} />

{#if controls.ignored}
  <p class={{ wall: isWall }} role="alert">
    <Text value={controls.ignored.why} />
  </p>
{/if}

<style>
  p {
    position: fixed;
    inset: var(--s2) var(--s2) auto;
    z-index: 20;
    width: fit-content;
    margin-inline: auto;
    padding: 0.5em 1em;
    font-weight: var(--semibold);
    color: var(--surface);
    background: var(--ink);
    border-radius: var(--radius-l);
    box-shadow: var(--lift);
    pointer-events: none;
  }

  .wall {
    font-size: max(1rem, 1.3vw);
  }
</style>
