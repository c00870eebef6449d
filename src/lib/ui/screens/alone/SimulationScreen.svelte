<script lang="ts">
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import { machineViewsOf } from './simulated-picture.ts';
  import type { SimulatedCluster } from './simulated-cluster.svelte.ts';
  import { keyAction } from '#ui/base/kit/shortcuts.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { setPeopleDirectory } from '#ui/cluster/model/people-context.ts';
  import { setRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import LinearizabilityCheckOffer from '#ui/cluster/measure/LinearizabilityCheckOffer.svelte';
  import RoomLayout from '#ui/panels/layout/RoomLayout.svelte';
  import RoomStage from '#ui/cluster/stage/RoomStage.svelte';
  import { setTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import TimeBarLayout from '#ui/cluster/time/TimeBarLayout.svelte';
  import ManualStepTable from './by-hand/ManualStepTable.svelte';
  import SimulationCaptions from './SimulationCaptions.svelte';
  import SimulationBar from './SimulationBar.svelte';
  import SimulationControls from './SimulationControls.svelte';
  import SimulationSheets, { type SimulationSheet } from './SimulationSheets.svelte';

  /** A simulated cluster: the stage and the controls of a room, and time in the hands of one person. */
  const { cluster, onClose }: { cluster: SimulatedCluster; onClose: () => void } = $props();
  const protocol = $derived(cluster.timeline.genesis.protocol);
  setRoomProtocol(() => protocol);
  // The person always has a seat here.
  setPeopleDirectory(() => ({ nameOf: (id) => cluster.viewContext.name(id), isSelf: () => false }));
  setTimeTravel(() => cluster.timeTravel);

  let layout: RoomLayout;
  let sheet = $state<SimulationSheet | null>(null);
  const onOpen = (seat: ReplicaId) => (sheet = { seat });

  function onSheet(next: SimulationSheet) {
    cluster.timeTravel.show(cluster.timeTravel.position);
    sheet = next;
  }

  function onkeydown(event: KeyboardEvent) {
    const action = keyAction(event, event.target);
    if (action === null || action === 'people' || sheet !== null) return;
    event.preventDefault();
    if (action === 'command') layout.focusCommand();
    else if (action === 'freeze') cluster.timeTravel.toggle();
    else onSheet(action);
  }
</script>

<svelte:window {onkeydown} />

<RoomLayout
  bind:this={layout}
  time="simulated"
  isByHand={cluster.isByHand}
  without={cluster.isByHand ? ['log', 'state'] : []}
>
  {#snippet bar()}
    <SimulationBar {cluster} {onSheet} {onClose} />
  {/snippet}
  {#snippet notes()}
    <LinearizabilityCheckOffer
      seats={machineViewsOf(cluster.frame, cluster.viewContext)}
      onCheck={() => onSheet('answers')}
    />
  {/snippet}
  <TimeBarLayout header={null}>
    {#snippet status()}
      <strong><Text value="Event {cluster.event}" /></strong>
      <span class="soft">
        <Text
          value={cluster.frame.isFrozen
            ? 'by hand'
            : `at ${(cluster.timeTravel.position / 1_000).toFixed(3)} s`}
        />
      </span>
    {/snippet}
    <SimulationCaptions {cluster} onWhy={() => onSheet('decided')} />
    {#if cluster.isByHand}
      <ManualStepTable {cluster} {onOpen} />
    {:else}
      <RoomStage view={cluster.picture} past={cluster.picture} events={cluster.events} {onOpen} />
    {/if}
  </TimeBarLayout>
  <SimulationControls {cluster} {onSheet} />
</RoomLayout>

{#if sheet}<SimulationSheets {cluster} {sheet} onClose={() => (sheet = null)} />{/if}
