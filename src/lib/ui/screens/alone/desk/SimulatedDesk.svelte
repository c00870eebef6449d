<script lang="ts">
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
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
    return simulatedDeskView(cluster.timeline, { machine, position, opened, isStepping });
  });
  const actions: DeskPanelActions = {
    watchDesk: (watch) => cluster.deskPlayback.open(watch?.opened ?? null),
    actAtDesk: (command) => void cluster.perform({ type: 'desk', command }, machine),
    // As everywhere on this screen: no room moderates a script.
    moderate: (_, data) => data,
  };

  const hasFree = $derived(frame.transit.some(({ isHeld }) => !isHeld));
  const options = $derived(
    machines.map(({ name, waiting = 0, held = 0 }) =>
      waiting + held > 0 ? `${name} (${waiting + held})` : name,
    ),
  );
</script>

{#snippet tools()}
  <div class="tools">
    <div class="replicas">
      <SegmentedControl
        label="Whose messages"
        {options}
        chosen={machine}
        onChoose={(index) => cluster.control(index)}
      />
    </div>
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
  </div>
{/snippet}

<DeskLoader {view} {actions} {tools} onClose={() => cluster.closeDesk()} />

<style>
  .tools {
    --touch: 32px;

    display: flex;
    gap: var(--s2);
    padding: 0 var(--s2) var(--s1) var(--s3);
  }

  .replicas {
    flex: 1 1 auto;
    min-width: 0;
    overflow-x: auto;
    scrollbar-width: thin;
  }

  .replicas > :global(*) {
    flex-wrap: nowrap;
  }

  .row {
    flex: none;
    align-self: start;
  }

  .tools :global(button) {
    padding-inline: var(--s2);
    white-space: nowrap;
  }

  @media (--phone) {
    .tools {
      gap: var(--s1);
      padding-inline: var(--s1);
    }

    .tools :global(button) {
      min-width: 28px;
      padding-inline: var(--s1);
      font-size: var(--t-xs);
    }
  }
</style>
