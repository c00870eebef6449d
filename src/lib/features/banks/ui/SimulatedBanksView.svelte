<script lang="ts">
  import { currentBankSceneOf } from '#features/banks/device/game.ts';
  import SegmentedControl from '#ui/base/kit/SegmentedControl.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { SimulatedBanksModel } from './simulated-model.svelte.ts';
  import BankClusterDetails from './BankClusterDetails.svelte';
  import BanksOverview from './BanksOverview.svelte';
  import GameControls from './GameControls.svelte';
  import PhonePanel from './PhonePanel.svelte';
  import { describeBankScene } from './round-text.ts';
  import SceneCaption from './SceneCaption.svelte';

  interface Props {
    readonly model: SimulatedBanksModel;
  }
  const { model }: Props = $props();

  const stepMs = 100;
  $effect(() => {
    const timer = setInterval(() => document.hidden || model.pass(stepMs), stepMs);
    return () => clearInterval(timer);
  });

  const { view } = $derived(model);
  const { kind, round } = $derived(currentBankSceneOf(view.game));
</script>

<section class="stack" aria-label="Now">
  <h2><Text value={describeBankScene(view).title} /></h2>
  <SceneCaption {model} />
</section>
<div class="table" class:plays={kind === 'play'}>
  {#if view.phone && kind === 'play'}
    <div class="phone surface stack">
      {#if round === null}
        <div translate="no">
          <SegmentedControl
            label="Whose phone"
            options={view.names}
            chosen={view.phone.self}
            onChoose={(person) => model.show(person)}
          />
        </div>
      {/if}
      <PhonePanel {model} phone={view.phone} />
    </div>
  {/if}
  <BanksOverview {view} />
</div>
<div class="lead wrap tight" class:stays={kind !== 'play'}><GameControls {model} /></div>
<BankClusterDetails {model} />

<style>
  .table {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s4);
    align-items: start;
  }

  .lead {
    justify-content: end;
    padding-block: var(--s2);
  }

  /* In a step with a phone, it would cover that phone's buttons. */
  .stays {
    position: sticky;
    bottom: 0;
    background: var(--paper);
  }

  .phone {
    padding: var(--s4);
  }

  @media (min-width: 60rem) {
    .plays {
      grid-template-columns: 20rem minmax(0, 1fr);
    }
  }
</style>
