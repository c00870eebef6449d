<script lang="ts">
  import DeskLoader from '#ui/panels/desk/DeskLoader.svelte';
  import type { DeskPanelActions } from '#ui/panels/desk/desk-panel-view.ts';
  import type { SimulatedCluster } from '../simulated-cluster.svelte.ts';
  import { simulatedDeskView } from './desk-view.ts';

  /** The message desk of the machine that has the dock, with the controls that only a simulated cluster has. */
  const { cluster }: { cluster: SimulatedCluster } = $props();
  const { frame, machine, machines, isStepping } = $derived(cluster);
  // The position changes ten times a second, and only timers that wait for a freeze depend on it.
  const position = $derived(isStepping ? cluster.timeTravel.position : frame.at);
  const view = $derived.by(() => {
    const { opened } = cluster.deskPlayback;
    void frame;
    const seats = machines.map((seat) => ({ ...seat, isInReach: true }));
    return simulatedDeskView(cluster.timeline, { machine, position, opened, isStepping, seats });
  });
  const actions: DeskPanelActions = {
    watchDesk: (watch) => cluster.deskPlayback.open(watch?.opened ?? null),
    actAtDesk: (command) => void cluster.perform({ type: 'desk', command }, machine),
    // As everywhere on this screen: no room moderates a script.
    moderate: (_, data) => data,
  };

  const hasFree = $derived(frame.transit.some(({ isHeld }) => !isHeld));
</script>

{#snippet tools()}
  {#if isStepping}
    <div class="row tight" role="group" aria-label="The whole cluster">
      <button
        class="small"
        type="button"
        title="Delivers every message of the cluster that is not held, and all answers"
        aria-disabled={!hasFree}
        onclick={() => hasFree && cluster.act({ type: 'deliverAll' })}
      >
        Deliver all
      </button>
      <button
        class="small"
        type="button"
        title="Drops every message of the cluster that is not held"
        aria-disabled={!hasFree}
        onclick={() => hasFree && cluster.act({ type: 'dropAll' })}
      >
        Drop all
      </button>
    </div>
  {/if}
{/snippet}

<DeskLoader
  {view}
  {actions}
  {tools}
  showsLog={false}
  onChoose={(id) => cluster.control(machines.findIndex((one) => one.id === id))}
  onClose={() => cluster.closeDesk()}
/>

<style>
  .row {
    flex: none;
    align-self: start;
  }
</style>
