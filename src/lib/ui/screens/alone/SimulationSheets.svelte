<script lang="ts" module>
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import type { SheetKind } from '#ui/panels/layout/RoomTools.svelte';

  export type SimulationSheet =
    | SheetKind
    | 'link'
    | 'epoch'
    | 'compare'
    | 'decided'
    | { readonly seat: ReplicaId };
</script>

<script lang="ts">
  import type { LinearizabilityView } from '#ui/cluster/measure/room-measurements.ts';
  import { messageCountsAt, checkTimelineLinearizability } from './measurements.ts';
  import type { SimulatedCluster } from './simulated-cluster.svelte.ts';
  import LinearizabilityPanel from '#ui/cluster/measure/LinearizabilityPanel.svelte';
  import MessageCounts from '#ui/cluster/measure/MessageCounts.svelte';
  import Sheet from '#ui/base/kit/Sheet.svelte';
  import Legend from '#ui/cluster/stage/legend/Legend.svelte';
  import SeatSheet from '#ui/cluster/stage/SeatSheet.svelte';
  import SpaceTimeDiagram from '#ui/cluster/diagram/SpaceTimeDiagram.svelte';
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
  const { timeline, frame, picture, machines } = $derived(cluster);
  const seat = $derived(typeof sheet === 'object' && machines.find(({ id }) => id === sheet.seat));
  let linearizability = $state.raw<LinearizabilityView>({ state: 'idle' });
</script>

{#if seat}
  <SeatSheet {seat} seats={machines} quorum={picture.header.quorum} {onClose} />
{:else if sheet === 'legend'}
  <Legend {onClose} />
{:else if sheet === 'steps'}
  <Sheet title="Steps and messages" {onClose} full>
    <SpaceTimeDiagram
      steps={timeline.observer.tracker.steps}
      view={picture}
      findStep={timeline.findStep}
      {onClose}
    />
  </Sheet>
{:else if sheet === 'measured' || sheet === 'answers'}
  {@const counts = sheet === 'measured' && messageCountsAt(timeline, frame)}
  <Sheet title="Measured in this run" {onClose} wide>
    {#if counts}<MessageCounts {counts} />{/if}
    {#if !timeline.harness.protocol.instances}<LinearizabilityPanel
        {linearizability}
        hasLocalReads={timeline.harness.protocol.reads(timeline.genesis.switches).includes('local')}
        onShow={(moment) => {
          cluster.timeTravel.show(moment);
          onClose();
        }}
        onCheck={(local) =>
          checkTimelineLinearizability(timeline, local, (view) => (linearizability = view))}
      />{/if}
  </Sheet>
{:else if sheet === 'epoch'}
  <Sheet title="Epoch {cluster.epochs.length + 1}" {onClose}>
    <NewEpochForm {cluster} {onClose} />
  </Sheet>
{:else if sheet === 'compare'}
  <Sheet title="Two branches" {onClose} full><BranchComparison {cluster} {onClose} /></Sheet>
{:else if sheet === 'decided'}
  <Sheet title="What decided it?" {onClose}>
    <DecisiveEventSearch
      {cluster}
      branch={cluster.branch.number}
      {timeline}
      other={null}
      {onClose}
    />
  </Sheet>
{:else if sheet === 'link'}
  <Sheet title="Share" {onClose}><ShareRun {cluster} /></Sheet>
{/if}
