<script lang="ts">
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';

  /** A phone vibrates when its replica becomes the leader, so that its person looks at it. */
  interface Props {
    /** The live seats, even while the user is viewing the past. */
    readonly seats: readonly SeatView[];
  }
  const { seats }: Props = $props();
  const room = getRoomProtocol();

  const mine = $derived(seats.find((seat) => seat.mine));
  const self = $derived(mine?.id);
  /**
   * The term or view in which this tab's replica leads. `null` if it does not, or if leaders rotate with every
   * decision.
   */
  const era = $derived(
    mine?.summary?.role === 'leader' && room.screen.terms.staleLeaderText
      ? mine.summary.term
      : null,
  );

  let watched: typeof self;
  $effect(() => {
    // Do not vibrate if the replica was already the leader when this screen first showed it.
    const hasJustWon = era !== null && watched === self;
    watched = self;
    // Not all browsers support vibration, and none allows it before the user has interacted with the page.
    if (hasJustWon && navigator.userActivation?.hasBeenActive) navigator.vibrate?.(200);
  });
</script>
