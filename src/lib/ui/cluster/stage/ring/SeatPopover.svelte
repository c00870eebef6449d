<script lang="ts">
  import type { Snippet } from 'svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { SeatView } from '#ui/cluster/model/seat-view.ts';
  import { clamp } from './geometry.ts';

  /** The name and status of a pressed replica, with buttons. A press on one of them, Esc or a press outside closes it. */
  interface Props {
    readonly seat: SeatView;
    readonly status: string;
    /** The replica in the ring. It gets the focus back. */
    readonly anchor: HTMLElement;
    readonly onClose: () => void;
    readonly children: Snippet;
  }
  const { seat, status, anchor, onClose, children }: Props = $props();
  let popover: HTMLElement;

  /** From the replica and from the edge of the window, in px. */
  const gap = 10;

  /** Beside the replica if there is room, else below or above it. It may leave the ring, which can be lower than it is. */
  function show(element: HTMLElement) {
    // Safari has popovers since version 17. Before, it is an ordinary fixed element.
    element.showPopover?.();
    const { width, height } = element.getBoundingClientRect();
    const { left, right, top, bottom } = anchor.getBoundingClientRect();
    const beside = [right + gap, left - gap - width].find((x) => x > 0 && x + width < innerWidth);
    const stacked = bottom + gap + height < innerHeight ? bottom + gap : top - gap - height;
    const x = beside ?? (left + right - width) / 2;
    const y = beside === undefined ? stacked : (top + bottom - height) / 2;
    element.style.left = `${clamp(x, gap, innerWidth - width - gap)}px`;
    element.style.top = `${clamp(y, gap, innerHeight - height - gap)}px`;
    (element.querySelector('button') ?? element).focus({ preventScroll: true });
  }

  function close() {
    // A button may have moved the focus on purpose.
    if (popover.contains(document.activeElement)) anchor.focus({ preventScroll: true });
    onClose();
  }

  function closeIfOutside({ target }: Event) {
    if (![popover, anchor].some((one) => one.contains(target as Node))) onClose();
  }

  function onkeydown(event: KeyboardEvent) {
    if (event.key !== 'Escape') return;
    event.preventDefault();
    event.stopPropagation();
    close();
  }
</script>

<svelte:window onresize={onClose} />
<svelte:document onpointerdown={closeIfOutside} onfocusin={closeIfOutside} />

<div
  bind:this={popover}
  {@attach show}
  class="popover"
  popover="manual"
  role="dialog"
  tabindex="-1"
  aria-label={seat.name}
  onclick={({ target }) => (target as Element).closest('button, a') && close()}
  {onkeydown}
>
  <header>
    <b><Text value="{seat.name}{seat.mine ? ' · you' : ''}" /></b>
    <p class="small soft"><Text value={status} /></p>
  </header>
  {@render children()}
</div>

<style>
  .popover {
    position: fixed;
    inset: auto;
    z-index: 7;
    display: grid;
    width: min(17rem, 100vw - 20px);
    max-height: calc(100dvh - 20px);
    margin: 0;
    padding: var(--s1);
    overflow: auto;
    color: var(--ink);
    font-size: var(--t-m);
    background: var(--raised);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-l);
    outline: none;
    box-shadow: var(--lift);
  }

  header {
    padding: var(--s1) var(--s2);
    line-height: 1.3;
    overflow-wrap: anywhere;
  }

  .popover > :global(:is(button, .button)) {
    gap: var(--s3);
    justify-content: flex-start;
    padding-inline: var(--s2);
    text-align: left;
    background: none;
    border-color: transparent;
    outline-offset: -2px;
    overflow-wrap: anywhere;
  }

  .popover > :global(:is(button, .button):hover) {
    background: var(--sunken);
  }
</style>
