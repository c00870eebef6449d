<script lang="ts">
  import Scene from '#ui/cluster/scene/Scene.svelte';
  import { openingBalance } from '#features/banks/program/account-encoding.ts';
  import { emptyScene, type ScenePanel } from '#runtime/hall/cluster-scene.ts';
  import { banksPanelUi } from './panel-ui.ts';
  import { banksPanel, paymentOrderPanel } from './panels.ts';
  import type { BanksView } from './view.ts';

  /** Shows both banks with the latest audit, and the order of everyone's last payment, using the lessons' panels. */
  const { view }: { readonly view: BanksView } = $props();

  const { customers, audited, protocols } = $derived(view);
  const count = $derived({ label: 'Last audit', balances: audited ?? [] });
  const total = $derived(openingBalance * customers.length);
  const sceneOf = (panel: ScenePanel) => ({ ...emptyScene, panels: [panel] });
</script>

<div class="surface stack">
  <Scene
    scene={sceneOf(banksPanel(customers, { notes: protocols, count, total }))}
    featureUis={{ banks: banksPanelUi }}
  />
  {#if customers.some(({ bankClient }) => bankClient?.transfer?.state === 'paid')}
    <Scene scene={sceneOf(paymentOrderPanel(customers))} />
  {/if}
</div>

<style>
  div {
    grid-template-columns: minmax(0, 1fr);
    padding: var(--s4);
    font-size: 1.6rem;
  }
</style>
