<script lang="ts">
  import type { ComponentProps, Snippet } from 'svelte';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import type { RecordedStepFinder } from '#ui/cluster/diagram/recorded-steps.ts';
  import LiesTab from '#ui/cluster/lies/LiesTab.svelte';
  import MessageCounts from '#ui/cluster/measure/MessageCounts.svelte';
  import type { EventLogLine } from '#ui/cluster/model/events/event-log.ts';
  import EventList from '#ui/cluster/stage/EventList.svelte';
  import ClusterFacts from './ClusterFacts.svelte';
  import type { InspectorState } from './inspector-state.svelte.ts';
  import LogTab from './LogTab.svelte';
  import ReplicaTab from './ReplicaTab.svelte';
  import StepsTab from './StepsTab.svelte';

  /** The chosen tab of the inspector, in a room, a simulated cluster and a saved run. Drivers add their acts as snippets. */
  interface Props extends ComponentProps<typeof LiesTab> {
    readonly inspector: InspectorState;
    /** The events of the whole run. The list ends at the shown moment. */
    readonly events: readonly EventLogLine[];
    readonly findStep: RecordedStepFinder;
    /** The replicas that the tab *Replica* offers, if the cluster does not have them all. */
    readonly machines?: readonly SeatView[];
    readonly seatActions?: Snippet<[SeatView]>;
    readonly ownReplica?: Snippet;
    /** More rows for the facts of the cluster. */
    readonly facts?: Snippet;
  }
  const {
    inspector,
    moment,
    events,
    findStep,
    machines,
    seatActions,
    ownReplica,
    facts,
    ...lies
  }: Props = $props();
  const { header, seats, counts } = $derived(moment);
</script>

{#if inspector.tab === 'Log'}
  <LogTab {moment} />
{:else if inspector.tab === 'Events'}
  <EventList {events} />
{:else if inspector.tab === 'Steps'}
  <StepsTab {moment} {findStep} />
{:else if inspector.tab === 'Replica'}
  <ReplicaTab
    {inspector}
    seats={machines ?? seats}
    quorum={header.quorum}
    {seatActions}
    own={ownReplica}
  />
{:else if inspector.tab === 'Lies'}
  <LiesTab {moment} {...lies} />
{:else}
  <ClusterFacts picture={moment} children={facts} />
  {#if counts}<MessageCounts {counts} />{/if}
{/if}
