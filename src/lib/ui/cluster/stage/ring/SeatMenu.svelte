<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import type { LinkFaultChange } from '#runtime/controls/link-fault.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { SeatView } from '#ui/cluster/model/seat-view.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { statusWordsOf } from './seat-look.ts';
  import SeatPopover from './SeatPopover.svelte';
  import { cutOffIdsOf, linkToggleOf, type RingSide } from './sides.ts';

  /** What a person can do with a pressed replica. Each button is there only if its callback is. */
  interface Props {
    readonly seat: SeatView;
    readonly sides: readonly RingSide[];
    readonly quorum: number;
    readonly anchor: HTMLElement;
    readonly onMove: ((seat: ReplicaId) => void) | undefined;
    readonly onLink: ((fault: LinkFaultChange) => void) | undefined;
    readonly onOpen: ((seat: ReplicaId) => void) | undefined;
    readonly seatActions: Snippet<[SeatView]> | undefined;
    readonly onClose: () => void;
  }
  const { seat, sides, quorum, anchor, onMove, onLink, onOpen, seatActions, onClose }: Props =
    $props();
  const room = getRoomProtocol();
  const seats = $derived(sides.flatMap((side) => side.seats));
  const status = $derived.by(() => {
    const isCutOff = cutOffIdsOf(sides).has(seat.id);
    const words = statusWordsOf(seat, { screen: room.screen, quorum, isCutOff });
    return [...words.map(({ text }) => text), seat.bot].filter(Boolean).join(', ');
  });
  const mine = $derived(seats.find((one) => one.mine));
  const link = $derived(linkToggleOf(seats, seat));
  /** Only its facilitator can undo a cut between the sides of a partition. */
  const hasLink = $derived(
    mine !== undefined &&
      mine !== seat &&
      sides.some((side) => side.seats.includes(mine) && side.seats.includes(seat)),
  );
</script>

<SeatPopover {seat} {status} {anchor} {onClose}>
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
</SeatPopover>
