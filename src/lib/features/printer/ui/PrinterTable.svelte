<script lang="ts">
  import Choice from '#ui/base/kit/Choice.svelte';
  import Icon from '#ui/base/kit/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { PrinterAlone } from './alone.svelte.ts';
  import DeskPanel from './DeskPanel.svelte';
  import PrinterPicture from './PrinterPicture.svelte';
  import PrinterSwitches from './PrinterSwitches.svelte';
  import { holdersSentence, lateLineSentence, paperSentence } from './view.ts';

  /** One simulated person's phone, beside the wall. Time passes while the page is in sight. */
  const { alone }: { readonly alone: PrinterAlone } = $props();
  const { people } = $derived(alone);
  const { board, desk, hint, switches, rate, isCutOff } = $derived(alone.view);

  const stepMs = 100;
  $effect(() => {
    const timer = setInterval(() => document.hidden || alone.pass(stepMs), stepMs);
    return () => clearInterval(timer);
  });
</script>

<div class="table">
  <p class="hint surface" aria-live="polite"><strong>Next:</strong> <Text value={hint} /></p>
  <div class="phone surface stack">
    <div class="whose row">
      <span class="soft small" aria-hidden="true">Phone of</span>
      <Choice
        label="Whose phone"
        options={people.seats.map(people.nameOf)}
        chosen={alone.person}
        onChoose={(person) => alone.show(person)}
      />
    </div>
    {#if desk}<DeskPanel {desk} {people} {rate} actions={alone}>
        <div class="wrap">
          <button class="compact" type="button" onclick={() => alone.togglePause()}>
            <Icon name={desk?.isPaused ? 'play' : 'pause'} /><Text
              value={desk?.isPaused ? 'Wake the device' : 'Pause the device'}
            />
          </button>
          <button class="compact" type="button" onclick={() => alone.toggleCut()}>
            <Icon name={isCutOff ? 'heal' : 'cut'} /><Text
              value={isCutOff ? 'Heal the links' : 'Cut off'}
            />
          </button>
        </div>
      </DeskPanel>{/if}
  </div>
  <div class="wall stack">
    <PrinterPicture {board} {people} />
    <div class="row spread">
      <p role="status">
        <strong><Text value={holdersSentence(board, people)} /></strong>
        <Text value="{paperSentence(board)} {lateLineSentence(board, people)}" />
      </p>
      <button class="all" type="button" onclick={() => alone.printAll()}>Everybody prints</button>
    </div>
    <PrinterSwitches {switches} onChange={(change) => alone.switch(change)} />
  </div>
</div>

<style>
  .table {
    display: grid;
    grid-template-columns: 22rem minmax(0, 1fr);
    gap: var(--s4) var(--s5);
    align-items: start;
  }

  .hint {
    grid-column: 1 / -1;
    padding: var(--s2) var(--s3);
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

    /* Room for the longest hint, so that the buttons do not move. */
    .hint {
      min-height: calc(3lh + 2 * var(--s2) + 2px);
    }
  }
</style>
