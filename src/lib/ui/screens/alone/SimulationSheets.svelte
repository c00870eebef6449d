<script lang="ts" module>
  export type SimulationSheet = 'legend' | 'picture' | 'link' | 'epoch' | 'compare' | 'decided';
</script>

<script lang="ts">
  import type { SimulatedCluster } from './simulated-cluster.svelte.ts';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import type { ShownMoment } from '#ui/cluster/time/stage-history.ts';
  import Legend from '#ui/cluster/stage/legend/Legend.svelte';
  import type { InspectorTab } from '#ui/panels/inspector/inspector-state.svelte.ts';
  import PictureLoader from '#ui/panels/picture/PictureLoader.svelte';
  import BranchComparison from './branches/BranchComparison.svelte';
  import DecisiveEventSearch from './branches/DecisiveEventSearch.svelte';
  import NewEpochForm from './setups/NewEpochForm.svelte';
  import { pictureScenarioOf } from './setups/scenario-caption.ts';
  import ScenarioStops from './setups/ScenarioStops.svelte';
  import ShareRun from './script/ShareRun.svelte';

  /** The sheet that is open over a simulated cluster. */
  interface Props {
    readonly cluster: SimulatedCluster;
    readonly moment: ShownMoment;
    readonly sheet: SimulationSheet;
    /** The inspector's open tab, if any. */
    readonly tab: InspectorTab | undefined;
    readonly onClose: () => void;
  }
  const { cluster, moment, sheet, tab, onClose }: Props = $props();
</script>

{#if sheet === 'legend'}
  <Legend {onClose} />
{:else if sheet === 'picture'}
  <PictureLoader {moment} scenario={pictureScenarioOf(cluster)} {tab} {onClose}>
    <ScenarioStops {cluster} />
  </PictureLoader>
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
