<script lang="ts">
  import { tick } from 'svelte';
  import type { ScriptAction } from '#protocols/shared/checking/schedule.ts';
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { pendingStepsAtMachine } from './pending-steps.ts';
  import type { SimulatedCluster } from '../simulated-cluster.svelte.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import DecisionTable from '#ui/cluster/stage/log/DecisionTable.svelte';
  import PendingStepList from '#ui/panels/controls/by-hand/PendingStepList.svelte';
  import ReplicaCell from './ReplicaCell.svelte';

  /** The table for manual stepping: one row for each replica, with its pending messages and timers. */
  const { cluster, onOpen }: { cluster: SimulatedCluster; onOpen: (seat: ReplicaId) => void } =
    $props();
  const room = getRoomProtocol();
  const { frame, machines } = $derived(cluster);
  const free = $derived(frame.transit.filter(({ isHeld }) => !isHeld).length);
  const { terms, instances } = $derived(room.screen);
  let table: HTMLElement;

  /** Performs `actions`. If the focused button disappears, moves the keyboard focus to the next message. */
  async function act(...actions: readonly ScriptAction[]) {
    const isByKeyboard = table.querySelector(':focus-visible') !== null;
    await cluster.act(...actions);
    await tick();
    if (!isByKeyboard || table.querySelector(':focus:enabled')) return;
    const nextMessage = table.querySelector<HTMLElement>('li .primary:enabled');
    const next = nextMessage ?? table.querySelector<HTMLElement>('button:enabled');
    next?.focus();
  }
</script>

<div class="table" bind:this={table}>
  <div class="top">
    <div class="logs"><DecisionTable seats={machines} rowsMax={4} /></div>
    <header class="small">
      <h2>
        Replicas
        <span><Text value="number: {terms.era}" /></span>
      </h2>
      <div class="row tight">
        <h2>Messages</h2>
        <button
          type="button"
          title="Delivers every message that is not held, and all answers"
          disabled={free === 0}
          onclick={() => act({ type: 'deliverAll' })}
        >
          Deliver all
        </button>
        <button type="button" disabled={free === 0} onclick={() => act({ type: 'dropAll' })}>
          Drop all
        </button>
      </div>
      <h2>Timers <span>press one, and it expires</span></h2>
    </header>
  </div>
  {#each machines as seat, machine (seat.id)}
    {@const waiting = pendingStepsAtMachine(
      frame,
      machine,
      cluster.timeTravel.position,
      cluster.viewContext,
    )}
    <section aria-label={seat.name}>
      <ReplicaCell {cluster} {seat} {act} {onOpen} />
      <!-- Protocols without a log show messages unfolded, because users pick a message by the value in it. -->
      <PendingStepList
        {waiting}
        name={seat.name}
        isUnfolded={Boolean(instances)}
        onStep={(steps) => act(...steps)}
      />
    </section>
  {/each}
</div>

<style>
  .table {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
    overflow: auto;
    container-type: inline-size;
  }

  header,
  section {
    display: grid;
    grid-template-columns: minmax(0, 1.6fr) minmax(0, 1.6fr) minmax(0, 1fr);
    gap: var(--s1) var(--s3);
    align-items: center;
    padding: var(--s1) var(--s3);
    border-bottom: 1px solid var(--line);
  }

  section {
    flex: 1 0 auto;
  }

  /* The logs stay in sight while a person steps the replicas below them. */
  .top {
    flex: none;
    position: sticky;
    top: 0;
    z-index: 1;
    background: var(--surface);
  }

  h2 {
    flex: 1;
    font-size: inherit;
  }

  span {
    color: var(--ink-soft);
    font-weight: var(--regular);
    white-space: nowrap;
  }

  button {
    padding: 0 var(--s2);
  }

  @media (pointer: fine) {
    .table {
      --touch: 26px;
    }
  }

  .logs {
    display: flex;
    max-height: 170px;
    padding: var(--s1);
  }

  @container (max-width: 700px) {
    header,
    section {
      grid-template-columns: minmax(0, 1fr);
    }

    /* On a small screen, sticky logs would cover too much, so only the buttons stay in view. */
    .top {
      display: contents;
    }

    .logs {
      flex: none;
      max-height: none;
    }

    header {
      position: sticky;
      top: 0;
      z-index: 3;
      background: var(--surface);
    }

    header > h2 {
      display: none;
    }
  }
</style>
