<script lang="ts">
  import { onMount } from 'svelte';
  import type { ReplicaControls } from '#runtime/controls/actions.ts';
  import type { ScriptView } from '#runtime/simulator/scripts/script-check.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import { keyAction } from '#ui/base/kit/shortcuts.ts';
  import { media } from '#ui/base/kit/styles/media.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { setPeopleDirectory } from '#ui/cluster/model/people-context.ts';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import { setRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import Ring from '#ui/cluster/stage/ring/Ring.svelte';
  import { setTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import Dock from '#ui/panels/controls/Dock.svelte';
  import {
    InspectorState,
    type InspectorTab,
  } from '#ui/panels/inspector/inspector-state.svelte.ts';
  import RoomLayout from '#ui/panels/layout/RoomLayout.svelte';
  import { simulatedControlsView } from './views/controls-view.ts';
  import RingAndLogs from './RingAndLogs.svelte';
  import { autoWriterAction, inputScriptActions } from './script/script-actions.ts';
  import type { SimulatedCluster } from './simulated-cluster.svelte.ts';
  import { simulatedMomentOf } from './views/simulated-moment.ts';
  import SimulationBar from './SimulationBar.svelte';
  import SimulationDetails from './SimulationDetails.svelte';
  import SimulationHeadline from './SimulationHeadline.svelte';
  import SimulationNotices from './SimulationNotices.svelte';
  import SimulationSheets, { type SimulationSheet } from './SimulationSheets.svelte';

  /** The screen of a simulated cluster, with the same layout as a room. The user controls all replicas and the time. */
  const { cluster, onClose }: { cluster: SimulatedCluster; onClose: () => void } = $props();
  const { frame, machine, machines, picture, timeTravel } = $derived(cluster);
  const { protocol, behaviours } = $derived(cluster.timeline.harness);
  const view = $derived(simulatedControlsView(frame, cluster.viewContext, behaviours));
  const moment = $derived(simulatedMomentOf(cluster, view.forensics));
  setRoomProtocol(() => view.header.protocol);
  // `isSelf` is always false: in a simulation the user is identified by the seat that they control.
  setPeopleDirectory(() => ({ nameOf: (id) => cluster.viewContext.name(id), isSelf: () => false }));
  setTimeTravel(() => timeTravel);

  const inspector = new InspectorState();
  const isLogOpen = $derived(inspector.openTab === 'Log');
  const logs = $derived.by(() => {
    if (cluster.isByHand) return isLogOpen ? 'none' : 'table';
    return cluster.scenario.showsLogRows ? 'rows' : 'none';
  });
  // Open the log and the time bar for a scenario, because its captions refer to logs and to earlier moments.
  onMount(() => {
    if (cluster.version.stops.length === 0 || cluster.isByHand) return;
    if (!cluster.scenario.showsLogRows) inspector.suggest('Log');
    if (matchMedia(media.wide).matches) timeTravel.openBar();
  });

  let layout: RoomLayout;
  let replicaDock = $state<Dock>();
  let sheet = $state<SimulationSheet | null>(null);

  const viewTabs: Readonly<Record<Exclude<ScriptView, 'answers'>, InspectorTab>> = {
    log: 'Log',
    events: 'Events',
    steps: 'Steps',
  };
  // A link that names a view is about what that view shows. So it opens also on a phone, but is not kept as a preference.
  onMount(() => {
    const { firstView } = cluster;
    if (firstView === 'answers') timeTravel.openTimeline();
    if (!firstView || firstView === 'answers') return;
    inspector.tab = viewTabs[firstView];
    inspector.isOpen = true;
  });

  function onSheet(next: SimulationSheet) {
    timeTravel.show(timeTravel.position);
    // Before a scenario has begun, there is nothing to draw. Its last stop shows the outcome.
    const outcome = cluster.version.stops.findLast(({ steps }) => !steps);
    if (next === 'picture' && cluster.event === 0 && outcome) void cluster.goToStop(outcome);
    sheet = next;
  }

  const controls: ReplicaControls = {
    perform(action) {
      if (action.type === 'operate' && action.operation.type === 'propose' && !cluster.isByHand) {
        // There are no other users, so the other replicas get random inputs. By hand, the person gives each.
        void cluster.act(...inputScriptActions(frame, machine, action.operation.value));
      } else {
        void cluster.perform(action, machine);
      }
    },
  };

  /** Turns automatic writes on or off; `undefined` if the run has no client that writes automatically. */
  const onKeepWriting = $derived.by(() => {
    const { writer } = frame;
    if (!writer) return undefined;
    return (isOn: boolean) =>
      void cluster.act(autoWriterAction(writer.client, isOn ? 'on' : 'off'));
  });

  function onkeydown(event: KeyboardEvent) {
    const action = keyAction(event, event.target);
    if (action === null || document.querySelector('dialog[open]')) return;
    if (action === 'legend') onSheet(action);
    if (action === 'freeze') timeTravel.toggle();
    if (action === 'command') replicaDock?.focusCommand();
    event.preventDefault();
  }
</script>

<svelte:window {onkeydown} />

{#snippet seatActions({ id, name, mine }: SeatView)}
  {#if !mine}
    <button
      class="compact"
      type="button"
      onclick={() => cluster.control(machines.findIndex((one) => one.id === id))}
    >
      <Icon name="hand" size={16} /><Text value="Control {name}" />
    </button>
  {/if}
{/snippet}

{#snippet status()}
  <strong><Text value="Event {cluster.event}" /></strong>
  <span class="soft">
    <Text value={frame.isFrozen ? 'by hand' : `at ${(timeTravel.position / 1_000).toFixed(3)} s`} />
  </span>
{/snippet}

{#snippet desk()}
  {#await import('./desk/SimulatedDesk.svelte') then { default: SimulatedDesk }}
    <SimulatedDesk {cluster} />
  {:catch}
    <p class="surface" role="alert">The messages did not load. Check your network, and reload.</p>
  {/await}
{/snippet}

<RoomLayout
  bind:this={layout}
  {picture}
  {inspector}
  timeBar={{ header: null, status, isSubjective: cluster.isSubjective }}
  desk={cluster.isDeskOpen ? desk : undefined}
>
  {#snippet bar()}
    <SimulationBar
      {cluster}
      {moment}
      {onKeepWriting}
      {onSheet}
      onBranches={() => layout.inspect('Events')}
      {onClose}
    />
  {/snippet}
  {#snippet headline()}
    <SimulationHeadline
      {cluster}
      liar={moment.forensics?.liar}
      onProof={() => layout.inspect('Lies')}
    />
  {/snippet}
  {#snippet notices()}
    <SimulationNotices {cluster} onWhy={() => onSheet('decided')} />
  {/snippet}
  {#snippet ring()}
    <RingAndLogs seats={machines} {logs}>
      <Ring
        {picture}
        onOpen={(seat) => layout.inspectSeat(seat)}
        onPartition={(sides) => cluster.setPartition(sides)}
        onLink={(fault) => controls.perform({ type: 'setLink', fault })}
        onCloseLie={() => cluster.closeLie()}
        {seatActions}
      />
    </RingAndLogs>
  {/snippet}
  {#snippet details()}
    <SimulationDetails
      {inspector}
      {cluster}
      {moment}
      {view}
      {controls}
      {seatActions}
      onCompare={() => onSheet('compare')}
    />
  {/snippet}
  {#snippet dock()}
    <Dock
      bind:this={replicaDock}
      {view}
      {controls}
      past={null}
      owner={machines[machine]?.name}
      {onKeepWriting}
      isDeskOpen={cluster.isDeskOpen}
      onDesk={() => (cluster.isDeskOpen ? cluster.closeDesk() : (cluster.isDeskOpen = true))}
      inputHint={
        protocol.instances?.inputs === 'all' && !cluster.isByHand
          ? 'The others get random ones.'
          : ''
      }
    />
  {/snippet}
</RoomLayout>

{#if sheet}
  <SimulationSheets
    {cluster}
    {moment}
    {sheet}
    tab={inspector.openTab}
    onClose={() => (sheet = null)}
  />
{/if}
