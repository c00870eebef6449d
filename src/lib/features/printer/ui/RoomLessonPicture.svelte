<script lang="ts">
  import type { RoomSession } from '#runtime/room/session.ts';
  import PrinterPicture from './PrinterPicture.svelte';
  import { roomView } from './room-view.ts';
  import type { PrintingSlot } from './slot.svelte.ts';

  /** The live picture of a lesson about the printer, in a room. */
  interface Props {
    readonly session: RoomSession;
    readonly printer: PrintingSlot;
    readonly only: 'paper' | 'sessions';
    readonly isWall: boolean;
  }
  const { session, printer, only, isWall }: Props = $props();
  const { board, desk, people } = $derived(roomView(session, printer));
  const watches = $derived(
    desk?.watch && !isWall ? [{ title: 'By your own watch', here: desk.watch.here }] : [],
  );
</script>

<PrinterPicture {board} {people} {only} {watches} {isWall} />
