<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { ReplicaControls } from '#runtime/controls/actions.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { ShownMoment } from '#ui/cluster/time/stage-history.ts';
  import type { ControlsView } from '#ui/panels/controls/controls-view.ts';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import Details from '#ui/panels/inspector/Details.svelte';
  import type { InspectorState } from '#ui/panels/inspector/inspector-state.svelte.ts';
  import InspectorSection from '#ui/panels/inspector/InspectorSection.svelte';
  import LeaderSections from '#ui/panels/inspector/LeaderSections.svelte';
  import BranchTree from './branches/BranchTree.svelte';
  import type { SimulatedCluster } from './simulated-cluster.svelte.ts';

  /** The chosen tab of a simulated cluster's inspector. */
  interface Props {
    readonly inspector: InspectorState;
    readonly cluster: SimulatedCluster;
    readonly moment: ShownMoment;
    readonly view: ControlsView;
    readonly controls: ReplicaControls;
    readonly seatActions: Snippet<[SeatView]>;
    readonly onCompare: () => void;
  }
  const { inspector, cluster, moment, view, controls, seatActions, onCompare }: Props = $props();
  const { timeline, machines } = $derived(cluster);
  const { protocol } = $derived(timeline.harness);
</script>

{#if inspector.tab === 'Events' && cluster.branches.length > 1}
  <InspectorSection title="Branches"><BranchTree {cluster} {onCompare} /></InspectorSection>
{/if}
<Details
  {inspector}
  {machines}
  {seatActions}
  {moment}
  events={cluster.events}
  findStep={timeline.findStep}
  onBehave={(behaviours) => controls.perform({ type: 'behave', behaviours })}
>
  {#snippet ownReplica()}<LeaderSections {view} {controls} />{/snippet}
  {#snippet facts()}
    <dt>Simulated</dt>
    <dd>
      <Text
        value="Clocks, network{protocol.signed ? ', disks and keys' : ' and disks'}. The protocol’s
        code is real."
      />
    </dd>
  {/snippet}
</Details>
