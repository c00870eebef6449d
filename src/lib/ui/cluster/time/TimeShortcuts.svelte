<script lang="ts">
  import { timeBarAction } from '#ui/base/kit/shortcuts.ts';
  import type { TimeTravel } from './time-travel.svelte.ts';

  /** Keyboard shortcuts for time travel, as in a video player. They also work while the time bar is closed. */
  const { timeTravel }: { readonly timeTravel: TimeTravel } = $props();

  function onkeydown(event: KeyboardEvent) {
    // Ignore keys that are already handled: a diagram may use the arrow keys itself.
    if (event.defaultPrevented) return;
    const action = timeBarAction(event, event.target ?? document);
    if (action === null || (action === 'live' && timeTravel.picture === null)) return;
    event.preventDefault();
    if (action === 'play') timeTravel.toggle();
    if (action === 'start') timeTravel.show(-Infinity);
    if (action === 'live') timeTravel.live();
    if (action === 'earlier' || action === 'later') {
      const by = action === 'later' ? 1 : -1;
      if (event.shiftKey) timeTravel.stepMilestone(by);
      else timeTravel.stepEvent(by);
    }
  }
</script>

<svelte:window {onkeydown} />
