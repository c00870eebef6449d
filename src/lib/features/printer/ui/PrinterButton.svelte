<script lang="ts">
  import type { PrinterConfig } from '#features/printer/device/messages.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import type { StartButtonProps } from '#ui/screens/room/activity-controller.svelte.ts';
  import { openPrinter } from './controller.ts';
  import { printerIcon } from './icon.ts';
  import type { RoomPrinterModel } from './room-model.svelte.ts';

  /** Opens a printer in a running room that has none. */
  const { controller, onStart }: StartButtonProps<PrinterConfig, RoomPrinterModel> = $props();

  function start() {
    onStart?.();
    void openPrinter(controller, 'lock');
  }
</script>

{#if !controller.config}
  <button type="button" onclick={start}><Icon path={printerIcon} />Printer</button>
{/if}
