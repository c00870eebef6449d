<script lang="ts">
  import type { Snippet } from 'svelte';
  import { variantNamed } from '#protocols/shared/checking/harness.ts';
  import type { ReplicaControls } from '#runtime/controls/actions.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import LiesTab from '#ui/cluster/lies/LiesTab.svelte';
  import LinearizabilityPanel from '#ui/cluster/measure/LinearizabilityPanel.svelte';
  import MessageCounts from '#ui/cluster/measure/MessageCounts.svelte';
  import type { LinearizabilityView } from '#ui/cluster/measure/room-measurements.ts';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import EventList from '#ui/cluster/stage/EventList.svelte';
  import type { ControlsView } from '#ui/panels/controls/controls-view.ts';
  import { getMomentShower } from '#ui/cluster/time/time-travel-context.ts';
  import ClusterFacts from '#ui/panels/inspector/ClusterFacts.svelte';
  import type { InspectorState } from '#ui/panels/inspector/inspector-state.svelte.ts';
  import InspectorSection from '#ui/panels/inspector/InspectorSection.svelte';
  import LeaderSections from '#ui/panels/inspector/LeaderSections.svelte';
  import LogTab from '#ui/panels/inspector/LogTab.svelte';
  import ReplicaTab from '#ui/panels/inspector/ReplicaTab.svelte';
  import StepsTab from '#ui/panels/inspector/StepsTab.svelte';
  import BranchTree from './branches/BranchTree.svelte';
  import { checkTimelineLinearizability, messageCountsAt } from './measurements.ts';
  import type { SimulatedCluster } from './simulated-cluster.svelte.ts';

  /** The chosen tab of a simulated cluster's inspector. */
  interface Props {
    readonly inspector: InspectorState;
    readonly cluster: SimulatedCluster;
    readonly view: ControlsView;
    readonly controls: ReplicaControls;
    readonly seatActions: Snippet<[SeatView]>;
    readonly onCompare: () => void;
  }
  const { inspector, cluster, view, controls, seatActions, onCompare }: Props = $props();
  const showMoment = getMomentShower();
  const { timeline, frame, picture, machines, timeTravel } = $derived(cluster);
  const { harness, genesis } = $derived(timeline);
  // The observer is not reactive, so depend on `frame`: its chart grows only when a frame is added.
  const steps = $derived((void frame, timeline.observer.presenter.steps));

  /** The last linearizability result, with the timeline that was checked, so that other branches do not show it. */
  let check = $state.raw<{ readonly of: object; readonly view: LinearizabilityView } | null>(null);

  export function checkAnswers(local: boolean) {
    const of = timeline;
    timeTravel.show(timeTravel.position);
    checkTimelineLinearizability(of, local, (view) => (check = { of, view }));
  }
</script>

{#if inspector.tab === 'Log'}
  <LogTab {picture} />
{:else if inspector.tab === 'Events'}
  {#if cluster.branches.length > 1}
    <InspectorSection title="Branches"><BranchTree {cluster} {onCompare} /></InspectorSection>
  {/if}
  <EventList events={cluster.events} />
{:else if inspector.tab === 'Steps'}
  {#key timeline}<StepsTab {steps} {picture} findStep={timeline.findStep} />{/key}
{:else if inspector.tab === 'Replica'}
  <ReplicaTab {inspector} seats={machines} quorum={picture.header.quorum} {seatActions}>
    {#snippet own()}<LeaderSections {view} {controls} isClosed={false} />{/snippet}
  </ReplicaTab>
{:else if inspector.tab === 'Lies'}
  <LiesTab
    {picture}
    fork={view.forensics?.fork ?? null}
    budget={view.forensics?.budget}
    liar={view.forensics?.liar}
    onBehave={(behaviours) => controls.perform({ type: 'behave', behaviours })}
  />
{:else}
  {const counts = $derived(messageCountsAt(timeline, frame))}
  {#if !harness.protocol.instances}
    <LinearizabilityPanel
      linearizability={check?.of === timeline ? check.view : { state: 'idle' }}
      hasLocalReads={view.header.readModes.includes('local')}
      onCheck={checkAnswers}
      onShow={showMoment}
    />
  {/if}
  <ClusterFacts {picture} profile={genesis.profile}>
    <dt>Simulated</dt>
    <dd>
      <Text
        value="Clocks, network{harness.protocol.signed ? ', disks and keys' : ' and disks'}. The
        protocol’s code is real."
      />
    </dd>
    {#if genesis.bug}
      <dt>Mistake</dt>
      <dd><Text value="Changed in all replicas: {variantNamed(harness, genesis.bug)?.title}" /></dd>
    {/if}
  </ClusterFacts>
  {#if counts}<MessageCounts {counts} />{/if}
{/if}
