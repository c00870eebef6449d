<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { RoomSession } from '#runtime/room/session.ts';
  import type { Orders } from '#ui/panels/facilitator/orders.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import { setSubject } from '#ui/base/kit/glossary/subject.ts';
  import Sheet from '#ui/base/kit/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import Slide from '#ui/cluster/stage/Slide.svelte';
  import DeskPanel from './DeskPanel.svelte';
  import PrinterPicture from './PrinterPicture.svelte';
  import PrinterSwitches from './PrinterSwitches.svelte';
  import { roomView } from './room-view.ts';
  import type { PrintingSlot } from './slot.svelte.ts';
  import {
    guardWords,
    holdersSentence,
    lateLineSentence,
    paperSentence,
    type DeskActions,
  } from './view.ts';

  /** A room with a printer, outside lessons: on a phone the desk and the paper, on a wall only the paper. */
  interface Props extends Record<'corner' | 'notes' | 'tools', Snippet> {
    readonly session: RoomSession;
    readonly printer: PrintingSlot;
    readonly orders: Pick<Orders, 'openPrinter' | 'switchPrinter' | 'closePrinter'>;
    readonly isWall: boolean;
  }
  const { session, printer, orders, isWall, corner, notes, tools }: Props = $props();
  setSubject(() => 'programs');

  const { board, desk, people, rate, problem, isFacilitator } = $derived(
    roomView(session, printer),
  );
  const switches = $derived(printer.order ?? ({ guard: 'lock', waitsAtRandom: true } as const));
  const late = $derived(lateLineSentence(board, people));
  const isUnused = $derived(board.paper.pages === 0 && board.beliefs.length === 0);
  const headline = $derived(
    isWall && isUnused ? 'Press “Print my page” on your phone.' : holdersSentence(board, people),
  );
  let isSetting = $state(false);

  const actions: DeskActions = {
    perform(what) {
      printer.printing?.desk?.perform(what);
      printer.changes++;
    },
    setRate(rate) {
      const { controls } = session;
      controls.perform({
        type: 'setDevice',
        device: { clock: { ...controls.device.clock, rate } },
      });
      printer.changes++;
    },
  };
</script>

<Slide {isWall} {notes}>
  {#snippet head()}
    <h1>The printer</h1>
    <p class="soft"><Text value="· {guardWords[switches.guard].title}" /></p>
    {@render corner()}
  {/snippet}
  {#if isWall}
    <PrinterPicture {board} {people} isWall />
  {:else}
    <div class="both">
      <div class="desk">
        {#if problem}<p class="tone-fail" aria-hidden="true"><Text value={problem} /></p>{/if}
        {#if desk}<DeskPanel {desk} {people} {rate} {actions} />{/if}
      </div>
      <PrinterPicture {board} {people} />
    </div>
  {/if}
  {#snippet caption()}
    <p class="now" role="status"><Text value={problem || headline} /></p>
    <p>
      <Text value="{paperSentence(board)} {late}" />
      <span class="soft"><Explained text={guardWords[switches.guard].text} /></span>
    </p>
  {/snippet}
  {#snippet foot()}
    {#if isFacilitator}
      <button type="button" aria-haspopup="dialog" onclick={() => (isSetting = true)}>
        Printer
      </button>
    {/if}
    {@render tools()}
  {/snippet}
</Slide>

{#if isSetting}
  <Sheet title="Printer" onClose={() => (isSetting = false)}>
    <PrinterSwitches {switches} onChange={orders.switchPrinter} />
    <div class="wrap">
      <button type="button" onclick={() => orders.openPrinter(switches.guard)}>
        <Text
          value={printer.order?.tab === session.id
            ? 'Start again with new paper'
            : 'Move the printer to this tab'}
        />
      </button>
      <button type="button" onclick={orders.closePrinter}>Put the printer away</button>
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
