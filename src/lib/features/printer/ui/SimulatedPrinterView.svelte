<script lang="ts">
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { SimulatedPrinterModel } from './simulated-model.svelte.ts';
  import PrintClientPanel from './PrintClientPanel.svelte';
  import PrinterStatusView from './PrinterStatusView.svelte';
  import PrinterSwitches from './PrinterSwitches.svelte';
  import { describeLockHolders, describeLateLine, describePrinterPaper } from './view.ts';

  /** Shows one simulated person's phone beside the wall screen. The simulation runs only while the page is visible. */
  const { model }: { readonly model: SimulatedPrinterModel } = $props();
  const { people } = $derived(model);
  const { board, printClient, switches, rate, isCutOff } = $derived(model.view);

  const stepMs = 100;
  $effect(() => {
    const timer = setInterval(() => document.hidden || model.pass(stepMs), stepMs);
    return () => clearInterval(timer);
  });
</script>

<div class="table">
  <div class="phone surface stack">
    <div class="whose row">
      <span class="soft small" aria-hidden="true">Phone of</span>
      <SegmentedControl
        label="Whose phone"
        options={people.seats.map(people.nameOf)}
        chosen={model.person}
        onChoose={(person) => model.show(person)}
      />
    </div>
    {#if printClient}
      <PrintClientPanel {printClient} {people} {rate} actions={model}>
        <div class="wrap">
          <button class="compact" type="button" onclick={() => model.togglePause()}>
            <Icon name={printClient?.isPaused ? 'play' : 'pause'} /><Text
              value={printClient?.isPaused ? 'Wake the device' : 'Pause the device'}
            />
          </button>
          <button class="compact" type="button" onclick={() => model.toggleCut()}>
            <Icon name={isCutOff ? 'heal' : 'cut'} /><Text
              value={isCutOff ? 'Heal the links' : 'Cut off'}
            />
          </button>
        </div>
      </PrintClientPanel>
    {/if}
  </div>
  <div class="wall stack">
    <PrinterStatusView {board} {people} />
    <div class="row spread">
      <p role="status">
        <strong><Text value={describeLockHolders(board, people)} /></strong>
        <Text value="{describePrinterPaper(board)} {describeLateLine(board, people)}" />
      </p>
      <button class="all" type="button" onclick={() => model.printAll()}>Everybody prints</button>
    </div>
    <PrinterSwitches {switches} onChange={(change) => model.switch(change)} />
  </div>
</div>

<style>
  .table {
    display: grid;
    grid-template-columns: 22rem minmax(0, 1fr);
    gap: var(--s4) var(--s5);
    align-items: start;
  }

  .whose > :global(div) {
    flex: 1;
  }

  .all {
    flex: none;
  }

  .phone,
  .wall {
    grid-template-columns: minmax(0, 1fr);
  }

  .phone {
    padding: var(--s3);
  }

  .wall {
    font-size: 1.05rem;
  }

  @media (--narrow) {
    .table {
      grid-template-columns: minmax(0, 1fr);
      gap: var(--s2);
    }
  }
</style>
