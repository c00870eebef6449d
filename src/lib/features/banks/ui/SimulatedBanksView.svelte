<script lang="ts">
  import { setGlossarySubject } from '#ui/base/kit/glossary/subject-context.ts';
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import type { SimulatedBanksModel } from './simulated-model.svelte.ts';
  import BankClusterDetails from './BankClusterDetails.svelte';
  import BanksOverview from './BanksOverview.svelte';
  import { bankDictionary } from './glossary.ts';
  import PhonePanel from './PhonePanel.svelte';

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
  setGlossarySubject(() => bankDictionary);
</script>

<div class="table">
  <div class="phone surface stack">
    <div translate="no">
      <SegmentedControl
        label="Whose phone"
        options={view.names}
        chosen={view.phone.self}
        onChoose={(person) => model.show(person)}
      />
    </div>
    <PhonePanel {model} />
    <label class="checkable">
      <input type="checkbox" bind:checked={model.areOthersPaying} />The others pay at random
    </label>
  </div>
  <BanksOverview {view} />
</div>
<BankClusterDetails {model} />

<style>
  .table {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s4);
    align-items: start;
  }

  .phone {
    padding: var(--s4);
  }

  @media (min-width: 60rem) {
    .table {
      grid-template-columns: 20rem minmax(0, 1fr);
    }
  }
</style>
