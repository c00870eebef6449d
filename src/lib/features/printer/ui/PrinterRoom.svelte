<script lang="ts">
  import type {
    PrinterConfig,
    PrinterSwitches as Switches,
  } from '#features/printer/device/messages.ts';
  import type { ActivityScreenProps } from '#ui/screens/room/activity-controller.svelte.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import { setGlossarySubject } from '#ui/base/kit/glossary/subject-context.ts';
  import { printerDictionary } from './glossary.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import SlideLayout from '#ui/cluster/stage/SlideLayout.svelte';
  import PrintClientPanel from './PrintClientPanel.svelte';
  import PrinterStatusView from './PrinterStatusView.svelte';
  import PrinterSwitches from './PrinterSwitches.svelte';
  import { printerRoomView } from './room-view.ts';
  import { openPrinter } from './controller.ts';
  import { printerIcon } from './icon.ts';
  import type { RoomPrinterModel } from './room-model.svelte.ts';
  import {
    printerGuardLabels,
    describeLockHolders,
    describeLateLine,
    describePrinterPaper,
    type PrintClientActions,
  } from './view.ts';

  /** A room with a printer, outside lessons: on a phone the print client and the paper, on a wall only the paper. */
  const { controller, frame }: ActivityScreenProps<PrinterConfig, RoomPrinterModel> = $props();
  const { room } = $derived(controller);
  const isWall = $derived(frame.isWall);
  setGlossarySubject(() => printerDictionary);

  const { board, printClient, people, rate, problem } = $derived(printerRoomView(controller));
  const switches = $derived(controller.config ?? ({ guard: 'lock', waitsAtRandom: true } as const));
  const late = $derived(describeLateLine(board, people));
  const isUnused = $derived(board.paper.pages === 0 && board.beliefs.length === 0);
  const headline = $derived(
    isWall && isUnused
      ? 'Press “Print my page” on your phone.'
      : describeLockHolders(board, people),
  );
  let isSetting = $state(false);

  const actions: PrintClientActions = {
    perform(what) {
      controller.instance?.printClient?.perform(what);
      controller.instance?.refresh();
    },
    setRate(rate) {
      const { controls } = room;
      controls.perform({
        type: 'setDevice',
        device: { clock: { ...controls.device.clock, rate } },
      });
      controller.instance?.refresh();
    },
  };

  const setSwitches = (change: Partial<Switches>) =>
    controller.set((config) => config && { ...config, ...change });
</script>

{#snippet menuItems()}
  <button type="button" aria-haspopup="dialog" onclick={() => (isSetting = true)}>
    <Icon path={printerIcon} />Printer
  </button>
{/snippet}

<SlideLayout {isWall} notes={frame.notes}>
  {#snippet head()}
    <h1>The printer</h1>
    <p class="soft"><Text value="· {printerGuardLabels[switches.guard].title}" /></p>
    {@render frame.corner()}
  {/snippet}
  {#if isWall}
    <PrinterStatusView {board} {people} isWall />
  {:else}
    <div class="both">
      <div class="desk">
        {#if problem}
          <p class="tone-fail" aria-hidden="true"><Text value={problem} /></p>
        {/if}
        {#if printClient}<PrintClientPanel {printClient} {people} {rate} {actions} />{/if}
      </div>
      <PrinterStatusView {board} {people} />
    </div>
  {/if}
  {#snippet caption()}
    <p class="now" role="status"><Text value={problem || headline} /></p>
    <p>
      <Text value="{describePrinterPaper(board)} {late}" />
      <span class="soft"><Explained text={printerGuardLabels[switches.guard].text} /></span>
    </p>
  {/snippet}
  {#snippet foot()}{@render frame.tools(menuItems)}{/snippet}
</SlideLayout>

{#if isSetting}
  <Sheet title="Printer" onClose={() => (isSetting = false)}>
    <PrinterSwitches {switches} onChange={setSwitches} />
    <div class="wrap">
      <button type="button" onclick={() => openPrinter(controller, switches.guard)}>
        <Text
          value={
            controller.config?.tab === room.id
              ? 'Start again with new paper'
              : 'Move the printer to this tab'
          }
        />
      </button>
      <button type="button" onclick={() => controller.set(() => null)}>Put the printer away</button>
    </div>
  </Sheet>
{/if}

<style>
  .both {
    display: grid;
    grid-template-columns: 24rem minmax(0, 1fr);
    align-content: start;
  }

  .desk {
    padding: 0 0 var(--s2) var(--edge);
  }

  .now {
    font-size: 1.3em;
    font-weight: var(--bold);
    line-height: 1.2;
  }

  @media (--phone) {
    .both {
      grid-template-columns: minmax(0, 1fr);
      overflow-y: auto;
    }

    .desk {
      padding-right: var(--edge);
    }
  }
</style>
