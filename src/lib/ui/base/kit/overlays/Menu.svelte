<script lang="ts">
  import type { Snippet } from 'svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import Icon from '../graphics/Icon.svelte';
  import type { IconName } from '../graphics/icons.ts';
  import { lightDismiss, type PopoverFocus } from './popover.ts';

  /** A toolbar button that opens a list of buttons. A press on one of them, Esc or a press outside closes the list. */
  interface Props {
    readonly label: string;
    readonly icon: IconName;
    /** The number in the button's badge: how many items in the menu wait for the user's decision. */
    readonly waiting?: number;
    /** Opens the list upwards, for a button at the left end of a footer. */
    readonly opensUp?: boolean;
    readonly children: Snippet;
  }
  const { label, icon, waiting = 0, opensUp = false, children }: Props = $props();
  let isOpen = $state(false);
  let opener: HTMLElement;

  /** Focuses the menu's button, so that a sheet opened from the list returns the focus there when it closes. */
  function close(focus: PopoverFocus) {
    isOpen = false;
    if (focus === 'inside') opener.focus({ preventScroll: true });
  }
</script>

<div class="menu">
  <button
    bind:this={opener}
    class="tool"
    type="button"
    aria-expanded={isOpen}
    onclick={() => (isOpen = !isOpen)}
  >
    <Icon name={icon} /><Text value={label} />
    {#if waiting > 0}
      <b class="count"><Text value={waiting} /><span class="unseen">waiting</span></b>
    {/if}
  </button>
  <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions (it receives the clicks of its buttons) -->
  <div
    {@attach isOpen && lightDismiss(close)}
    class={['list popover stack tight', { closed: !isOpen, up: opensUp }]}
    role="group"
    aria-label={label}
    onclick={({ target }) => isOpen && (target as Element).closest('button') && close('inside')}
  >
    {@render children()}
  </div>
</div>

<style>
  .menu {
    position: relative;
  }

  .list {
    position: absolute;
    top: calc(100% + var(--s1));
    right: 0;
    z-index: 9;
    width: min(20.5rem, 100vw - 2 * var(--s2));
    max-height: calc(100dvh - 60px);
    padding: var(--s2);
  }

  /* The closed list is hidden but stays in the DOM, so that a sheet opened from it stays visible. */
  .closed {
    visibility: hidden;
  }

  .list :global(:is(button, .button):not(dialog *, li *, [role='radio'])) {
    flex-direction: row;
    gap: var(--s3);
    justify-content: flex-start;
    padding-inline: var(--s2);
    color: var(--ink);
    font-size: var(--t-m);
    font-weight: var(--semibold);
    text-align: left;
    background: none;
    border-color: transparent;
  }

  .list :global(:is(button, .button):hover:not(dialog *, li *, [role='radio'])) {
    background: var(--sunken);
  }

  .list :global(button:disabled:not(dialog *, li *, [role='radio'])) {
    color: var(--ink-faint);
  }

  @media (--phone) {
    .list {
      position: fixed;
      top: 44px;
      max-height: calc(100dvh - 48px);
      right: max(var(--s2), env(safe-area-inset-right));
    }
  }

  /* The list's width scales with the font size, which is larger on a wall. */
  .up {
    position: absolute;
    inset: auto auto calc(100% + var(--s1)) 0;
    width: min(20.5 * var(--t-m), 100vw - 2 * var(--s2));
    max-height: calc(100dvh - 100% - 2 * var(--s2));
  }
</style>
