<script lang="ts">
  import { variantNamed } from '#protocols/shared/checking/harness.ts';
  import type { ReplicaControls } from '#runtime/controls/actions.ts';
  import { healAllActions, inputScriptActions } from './script-actions.ts';
  import { simulatedControlsView } from './controls-view.ts';
  import type { SimulatedCluster } from './simulated-cluster.svelte.ts';
  import EventList from '#ui/cluster/stage/EventList.svelte';
  import FaultBudget from '#ui/cluster/stage/FaultBudget.svelte';
  import SegmentedControl from '#ui/base/kit/SegmentedControl.svelte';
  import Icon from '#ui/base/kit/Icon.svelte';
  import Panel from '#ui/base/kit/Panel.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import Controls from '#ui/panels/controls/Controls.svelte';
  import PartitionButton from '#ui/panels/controls/PartitionButton.svelte';
  import BranchTree from './branches/BranchTree.svelte';
  import AutoWriterStatus from './AutoWriterStatus.svelte';
  import type { SimulationSheet } from './SimulationSheets.svelte';

  /** The controls of a room, for any replica and at any moment. */
  const {
    cluster,
    onSheet,
  }: { cluster: SimulatedCluster; onSheet: (sheet: SimulationSheet) => void } = $props();
  const { frame, machine } = $derived(cluster);
  const view = $derived(
    simulatedControlsView(frame, cluster.viewContext, cluster.timeline.harness.behaviours),
  );
  const heals = $derived(healAllActions(frame, cluster.branch.script));
  const { protocol } = $derived(cluster.timeline.harness);
  const { bug, switches } = $derived(cluster.timeline.genesis);

  const controls: ReplicaControls = {
    perform(action) {
      if (action.type === 'operate' && action.operation.type === 'propose') {
        // Nobody else is here to give the other inputs.
        void cluster.act(...inputScriptActions(frame, machine, action.operation.value));
      } else {
        void cluster.perform(action, machine);
      }
    },
  };
</script>

<Controls {view} {controls} past={null}>
  {#snippet first()}
    <div class="you" data-panel="mine write state">
      <div class="row">
        <p class="small soft">You are</p>
        <div class="names" translate="no">
          <SegmentedControl
            label="You are"
            options={view.seats.map(({ name }) => name)}
            chosen={machine}
            onChoose={(index) => (cluster.machine = index)}
          />
        </div>
      </div>
    </div>
  {/snippet}
  {#snippet client()}
    {#if protocol.instances?.inputs === 'all'}
      <p class="small soft">When you give an input, the others get random ones.</p>
    {/if}
    <AutoWriterStatus {cluster} />
  {/snippet}
  {#snippet last()}
    {#if cluster.isByHand}
      <div class="events" data-panel="events">
        <Panel title="Events" fill><EventList events={cluster.events} bare /></Panel>
      </div>
    {/if}
    {#if cluster.branches.length > 1}
      <div data-panel="run">
        <Panel title="Branches">
          <BranchTree {cluster} onCompare={() => onSheet('compare')} />
        </Panel>
      </div>
    {/if}
    <div data-panel="run">
      <Panel title="Cluster" summary="epoch {view.header.epoch}, {protocol.title}">
        {#if view.forensics}
          <p class="small">
            <FaultBudget budget={view.forensics.budget} seats={view.seats} title={protocol.title} />
          </p>
        {/if}
        {#if bug}<p class="small">
            <Text
              value="Changed in all replicas: {variantNamed(cluster.timeline.harness, bug)?.title}"
            />
          </p>{/if}
        {#each protocol.switches.filter( ({ name }) => switches.includes(name) ) as { title, gives } (title)}
          <p class="small"><Text value="{title} is on. {gives}" /></p>
        {/each}
        <PartitionButton
          seats={cluster.picture.seats}
          quorum={protocol.quorum(view.header.voters, switches)}
          partition={cluster.partition}
          onPartition={(sides) => cluster.setPartition(sides)}
        />
        <button type="button" disabled={heals.length === 0} onclick={() => cluster.act(...heals)}>
          <Icon name="heal" />Heal all links, clocks and disks
        </button>
        <button type="button" onclick={() => onSheet('epoch')}>
          <Icon name="epoch" />New epoch
        </button>
      </Panel>
    </div>
  {/snippet}
</Controls>

<style>
  .events {
    flex: none;
    height: 17rem;
  }

  .you {
    position: sticky;
    top: calc(-1 * var(--s3));
    z-index: 1;
    background: var(--paper);
  }

  .you p {
    flex: none;
  }

  .names {
    flex: 1;
    min-width: 0;
  }

  @media (--phone) {
    .you {
      position: static;
    }

    /* One row that scrolls, so that the ring keeps its height. */
    .names > :global(*) {
      flex-wrap: nowrap;
      overflow-x: auto;
      scrollbar-width: thin;
    }
  }

  /* The row of names is the title of the buttons, and the ring shows the rest of it. */
  @media (--short) {
    .you + :global(* .my-replica > header) {
      display: none;
    }
  }
</style>
