<script lang="ts">
  import type { Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import type { LinkFaultChange } from '#runtime/controls/link-fault.ts';
  import { lightDismiss, type PopoverFocus } from '#ui/base/kit/overlays/popover.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import { media } from '#ui/base/kit/styles/media.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { clamp } from './geometry.ts';
  import { statusWordsOf } from './seat-look.ts';
  import { cutOffIdsOf, linkToggleOf, type RingSide } from './sides.ts';

  /** The popover of a pressed replica, with its actions. A button is shown only if its callback is given. */
  interface Props {
    readonly seat: SeatView;
    readonly sides: readonly RingSide[];
    readonly quorum: number;
    /** The pressed replica's element. The popover opens next to it, and returns the focus to it on closing. */
    readonly anchor: HTMLElement;
    /** Whether the replica has the dock in place of the person's own. The popover then does not cover the dock. */
    readonly hasDock: boolean;
    readonly onMove: ((seat: ReplicaId) => void) | undefined;
    readonly onLink: ((fault: LinkFaultChange) => void) | undefined;
    readonly onOpen: ((seat: ReplicaId) => void) | undefined;
    readonly seatActions: Snippet<[SeatView]> | undefined;
    readonly onClose: () => void;
  }
  const {
    seat,
    sides,
    quorum,
    anchor,
    hasDock,
    onMove,
    onLink,
    onOpen,
    seatActions,
    onClose,
  }: Props = $props();
  const room = getRoomProtocol();
  const seats = $derived(sides.flatMap((side) => side.seats));
  const status = $derived.by(() => {
    const isCutOff = cutOffIdsOf(sides).has(seat.id);
    const words = statusWordsOf(seat, { screen: room.screen, quorum, isCutOff });
    return [...words.map(({ text }) => text), seat.bot].filter(Boolean).join(', ');
  });
  const mine = $derived(seats.find((one) => one.mine));
  const link = $derived(linkToggleOf(seats, seat));
  /** Only links within one side can be toggled. A cut between the sides can be healed only by a facilitator. */
  const hasLink = $derived(
    mine !== undefined &&
      mine !== seat &&
      sides.some((side) => side.seats.includes(mine) && side.seats.includes(seat)),
  );
  const upright = new MediaQuery(media['phone-upright']);
  /** On a phone, a replica with the dock gets one row over the log strip, so that the ring and the dock stay free. */
  const isRow = $derived(hasDock && upright.current);
  let popover: HTMLElement;

  /** The popover's distance from the replica, and its minimum distance from the window's edge, in px. */
  const gap = 10;

  /**
   * Opens the popover beside the replica if it fits, otherwise below or above it. It may extend beyond the ring,
   * because the ring's area can be less tall than the popover.
   */
  function show(element: HTMLElement) {
    // Safari before version 17 has no `showPopover`. There, the menu is an ordinary fixed-position element.
    element.showPopover?.();
    const { width, height } = element.getBoundingClientRect();
    const { left, right, top, bottom } = anchor.getBoundingClientRect();
    const stage = hasDock ? anchor.closest('[data-stage]') : null;
    const floor = stage?.getBoundingClientRect().bottom ?? innerHeight - gap;
    const beside = [right + gap, left - gap - width].find((x) => x > 0 && x + width < innerWidth);
    const stacked = bottom + gap + height < floor ? bottom + gap : top - gap - height;
    const x = beside ?? (left + right - width) / 2;
    const near = beside === undefined ? stacked : (top + bottom - height) / 2;
    const y = isRow ? floor : near;
    element.style.left = `${clamp(x, gap, innerWidth - width - gap)}px`;
    element.style.top = `${clamp(y, gap, Math.max(gap, floor - height))}px`;
    (element.querySelector('button') ?? element).focus({ preventScroll: true });
  }

  function close(focus: PopoverFocus) {
    // Return the focus to the replica only if the pressed button has not moved it elsewhere.
    const hasFocus = popover.contains(document.activeElement);
    if (focus === 'inside' && hasFocus) anchor.focus({ preventScroll: true });
    onClose();
  }
</script>

<svelte:window onresize={onClose} />

<!-- svelte-ignore a11y_click_events_have_key_events (it receives the clicks of its buttons) -->
<div
  bind:this={popover}
  {@attach show}
  {@attach lightDismiss(close, anchor)}
  class={['popover', { 'in-row': isRow }]}
  popover="manual"
  role="dialog"
  tabindex="-1"
  aria-label={seat.name}
  onclick={({ target }) => (target as Element).closest('button, a') && close('inside')}
>
  <header>
    <b class={{ unseen: isRow }}><Text value="{seat.name}{seat.mine ? ' · you' : ''}" /></b>
    <p class={['small soft', { unseen: isRow }]}><Text value={status} /></p>
    {#if hasDock}
      <p class="small tone-ok"><Text value="“Crash” and “Lie…” now act on {seat.name}." /></p>
    {/if}
  </header>
  {#if onMove}
    <button type="button" onclick={() => onMove(seat.id)}>
      <Icon name="partition" />Move across
    </button>
  {/if}
  {#if onLink && hasLink}
    <button type="button" onclick={() => onLink(link)}>
      <Icon name={link.cut ? 'cut' : 'heal'} />
      <Text value="{link.cut ? 'Cut' : 'Restore'} my link to {seat.name}" />
    </button>
  {/if}
  {@render seatActions?.(seat)}
  {#if onOpen}
    <button type="button" onclick={() => onOpen(seat.id)}><Icon name="details" />Details</button>
  {/if}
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
    color: var(--ink);
    font-size: var(--t-m);
  }

  .in-row {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    width: calc(100vw - 20px);
    font-size: var(--t-s);
  }

  header {
    padding: var(--s1) var(--s2);
    line-height: 1.3;
    overflow-wrap: anywhere;
  }

  .in-row header {
    flex-basis: 100%;
    padding-block: 0;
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
