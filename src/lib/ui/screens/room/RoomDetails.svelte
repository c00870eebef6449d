<script lang="ts">
  import type { Snippet } from 'svelte';
  import { protocolNamed } from '#protocols/registry.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import LiesTab from '#ui/cluster/lies/LiesTab.svelte';
  import LinearizabilityPanel from '#ui/cluster/measure/LinearizabilityPanel.svelte';
  import MessageCounts from '#ui/cluster/measure/MessageCounts.svelte';
  import TabHealthReport from '#ui/cluster/measure/TabHealthReport.svelte';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import ProtocolScope from '#ui/cluster/protocols/ProtocolScope.svelte';
  import EventList from '#ui/cluster/stage/EventList.svelte';
  import { getMomentShower, getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import ClusterFacts from '#ui/panels/inspector/ClusterFacts.svelte';
  import type { InspectorState } from '#ui/panels/inspector/inspector-state.svelte.ts';
  import InspectorSection from '#ui/panels/inspector/InspectorSection.svelte';
  import LeaderSections from '#ui/panels/inspector/LeaderSections.svelte';
  import LogTab from '#ui/panels/inspector/LogTab.svelte';
  import ReplicaTab from '#ui/panels/inspector/ReplicaTab.svelte';
  import StepsTab from '#ui/panels/inspector/StepsTab.svelte';
  import { behaveAtDock, type RoomActions, type RoomView } from './room-view.ts';

  /** The chosen tab of a live room's inspector. */
  interface Props {
    readonly inspector: InspectorState;
    readonly view: RoomView;
    readonly actions: RoomActions;
    readonly seatActions: Snippet<[SeatView]>;
    readonly memberChoice: Snippet;
    readonly files: Snippet;
  }
  const { inspector, view, actions, seatActions, memberChoice, files }: Props = $props();
  const { header } = $derived(view);
  const timeTravel = getTimeTravel();
  const showMoment = getMomentShower();
  const past = $derived(timeTravel().picture);
  const picture = $derived(past ?? view);
</script>

{#if inspector.tab === 'Log'}
  <LogTab {picture} storeNow={past ? view.store : undefined} />
{:else if inspector.tab === 'Events'}
  <EventList events={view.events} />
{:else if inspector.tab === 'Steps'}
  <ProtocolScope protocol={header.protocol}>
    <StepsTab steps={view.steps} picture={view} findStep={actions.findStep} />
  </ProtocolScope>
{:else if inspector.tab === 'Replica'}
  <ReplicaTab {inspector} seats={picture.seats} quorum={picture.header.quorum} {seatActions}>
    {#snippet own()}
      {@render files()}
      <LeaderSections {view} controls={actions} isClosed={past !== null} />
    {/snippet}
  </ReplicaTab>
  {@render memberChoice()}
{:else if inspector.tab === 'Lies'}
  <LiesTab
    {picture}
    fork={view.forensics?.fork ?? null}
    budget={view.forensics?.budget}
    liar={(view.docked?.view ?? view).forensics?.liar}
    docked={view.docked?.seat}
    onBehave={past ? undefined : (behaviours) => behaveAtDock(view, actions, behaviours)}
  />
{:else}
  <ProtocolScope protocol={header.protocol}>
    {#if !protocolNamed(header.protocol).instances}
      <LinearizabilityPanel
        linearizability={view.linearizability}
        hasLocalReads={header.readModes.includes('local')}
        onCheck={actions.startLinearizabilityCheck}
        onShow={showMoment}
      />
    {/if}
    <ClusterFacts picture={view} profile={header.profile}>
      {#if header.bug !== null}
        <dt>Lab</dt>
        <dd><Text value="Every replica makes the mistake “{header.bug}”." /></dd>
      {/if}
    </ClusterFacts>
    {#if view.counts}<MessageCounts counts={view.counts} />{/if}
    <InspectorSection title="Health of this tab">
      <TabHealthReport vitals={view.vitals} seats={view.seats} signaling={header.signaling} />
    </InspectorSection>
  </ProtocolScope>
{/if}
