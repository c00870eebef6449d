<script lang="ts">
  import type { PrinterController } from './controller.ts';
  import PrinterStatusView from './PrinterStatusView.svelte';
  import { printerRoomView } from './room-view.ts';

  /** The live picture of a lesson about the printer, in a room. */
  interface Props {
    readonly controller: PrinterController;
    readonly only: 'paper' | 'sessions';
    readonly isWall: boolean;
  }
  const { controller, only, isWall }: Props = $props();
  const { board, printClient, people } = $derived(printerRoomView(controller));
  const watches = $derived(
    printClient?.watch && !isWall
      ? [{ title: 'By your own watch', here: printClient.watch.here }]
      : [],
  );
</script>

<PrinterStatusView {board} {people} {only} {watches} {isWall} />
