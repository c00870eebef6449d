<script lang="ts">
  import type { Snippet } from 'svelte';
  import TabHealthReport from '#ui/cluster/measure/TabHealthReport.svelte';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import Details from '#ui/panels/inspector/Details.svelte';
  import type { InspectorState } from '#ui/panels/inspector/inspector-state.svelte.ts';
  import InspectorSection from '#ui/panels/inspector/InspectorSection.svelte';
  import LeaderSections from '#ui/panels/inspector/LeaderSections.svelte';
  import { behaveAtDock, type RoomActions, type RoomMoment, type RoomView } from './room-view.ts';

  /** The chosen tab of a live room's inspector. */
  interface Props {
    readonly inspector: InspectorState;
    readonly moment: RoomMoment;
    /** Only for acts, and for the events of the whole run. */
    readonly view: RoomView;
    readonly actions: RoomActions;
    readonly seatActions: Snippet<[SeatView]>;
    readonly memberChoice: Snippet;
    readonly files: Snippet;
  }
  const { inspector, moment, view, actions, seatActions, memberChoice, files }: Props = $props();
  const { header, seats, vitals, dockedLies } = $derived(moment);
  const isLive = $derived(moment === view);
</script>

<Details
  {inspector}
  {moment}
  {dockedLies}
  {seatActions}
  events={view.events}
  findStep={actions.findStep}
  onBehave={isLive ? (behaviours) => behaveAtDock(view, actions, behaviours) : undefined}
>
  {#snippet ownReplica()}
    {#if isLive}
      {@render files()}
      <LeaderSections {view} controls={actions} />
    {/if}
  {/snippet}
</Details>
{#if inspector.tab === 'Replica'}
  {@render memberChoice()}
{:else if inspector.tab === 'Measured'}
  <InspectorSection title="Health of this tab">
    <TabHealthReport {vitals} {seats} signaling={header.signaling} />
  </InspectorSection>
{/if}
