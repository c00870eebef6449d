<script lang="ts">
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import { stopOnStage } from './scenario-caption.ts';
  import type { SimulatedCluster } from '../simulated-cluster.svelte.ts';

  /** The buttons that go to a scenario's stops, if it has any. */
  const { cluster }: { readonly cluster: SimulatedCluster } = $props();
  const { stops } = $derived(cluster.version);
  const stop = $derived(stopOnStage(cluster));
</script>

{#if stops.length > 0}
  <SegmentedControl
    label="Stops"
    options={stops.map(({ title }) => title)}
    chosen={stop ? stops.indexOf(stop) : -1}
    onChoose={(index) => stops[index] && cluster.goToStop(stops[index])}
  />
{/if}
