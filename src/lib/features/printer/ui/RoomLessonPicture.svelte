<script lang="ts">
  import type { PrinterController } from './controller.ts';
  import PrinterPicture from './PrinterPicture.svelte';
  import { roomView } from './room-view.ts';

  /** The live picture of a lesson about the printer, in a room. */
  interface Props {
    readonly controller: PrinterController;
    readonly only: 'paper' | 'sessions';
    readonly isWall: boolean;
  }
  const { controller, only, isWall }: Props = $props();
  const { board, desk, people } = $derived(roomView(controller));
  const watches = $derived(
    desk?.watch && !isWall ? [{ title: 'By your own watch', here: desk.watch.here }] : [],
  );
</script>

<PrinterPicture {board} {people} {only} {watches} {isWall} />
