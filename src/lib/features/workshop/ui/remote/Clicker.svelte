<script lang="ts">
  import { clickerAction } from '#ui/base/kit/keys.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { Lead } from '#features/workshop/in-room/lead.svelte.ts';

  /** Turns the keys of a clicker into commands. It also says why a press did nothing, wherever that press was. */
  interface Props {
    readonly lead: Lead;
    /** Whether a game or lessons run, or lessons wait for their start. Otherwise the keys scroll. */
    readonly isOn: boolean;
    readonly isWall: boolean;
    /** Whether this screen is blank. */
    readonly isBlank: boolean;
    readonly onTurn: (way: 'next' | 'back') => void;
    readonly onBlank: (isBlank: boolean) => void;
  }
  const { lead, isOn, isWall, isBlank, onTurn, onBlank }: Props = $props();

  /** Some clickers repeat a held key as new presses. Presses this close together, in ms, are one. */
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
    // Going back loses nothing, so it may be fast.
    if (isHeld && action === 'next') lead.ignore('held');
    else if (event.repeat) return;
    // Nobody could see the step, so the first press only shows the wall again.
    else if (action === 'blank' || isBlank) onBlank(!isBlank);
    else onTurn(action);
  }

  $effect(() => {
    if (!lead.ignored) return;
    const timer = setTimeout(() => lead.ignore(null), shownMs);
    return () => clearTimeout(timer);
  });
</script>

<svelte:window {onkeydowncapture} />

{#if lead.ignored}<p class:wall={isWall} role="alert"><Text value={lead.ignored.why} /></p>{/if}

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
