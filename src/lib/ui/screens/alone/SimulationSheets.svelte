<script lang="ts" module>
  export type SimulationSheet = 'legend' | 'link' | 'epoch' | 'compare' | 'decided';
</script>

<script lang="ts">
  import type { SimulatedCluster } from './simulated-cluster.svelte.ts';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Legend from '#ui/cluster/stage/legend/Legend.svelte';
  import BranchComparison from './branches/BranchComparison.svelte';
  import DecisiveEventSearch from './branches/DecisiveEventSearch.svelte';
  import NewEpochForm from './NewEpochForm.svelte';
  import ShareRun from './ShareRun.svelte';

  /** The sheet that is open over a simulated cluster. */
  const {
    cluster,
    sheet,
    onClose,
  }: { cluster: SimulatedCluster; sheet: SimulationSheet; onClose: () => void } = $props();
</script>

{#if sheet === 'legend'}
  <Legend {onClose} />
{:else if sheet === 'epoch'}
  <Sheet title="Change the cluster" {onClose}><NewEpochForm {cluster} {onClose} /></Sheet>
{:else if sheet === 'compare'}
  <Sheet title="Two branches" {onClose} full><BranchComparison {cluster} {onClose} /></Sheet>
{:else if sheet === 'decided'}
  <Sheet title="What decided it?" {onClose}>
    <DecisiveEventSearch
      {cluster}
      branch={cluster.branch.number}
      timeline={cluster.timeline}
      other={null}
      {onClose}
    />
  </Sheet>
{:else}
  <Sheet title="Share" {onClose}><ShareRun {cluster} /></Sheet>
{/if}
