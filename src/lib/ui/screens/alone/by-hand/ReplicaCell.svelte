<script lang="ts">
  import type { ReplicaAction } from '#runtime/controls/actions.ts';
  import { eraOf } from '#ui/cluster/model/consensus-instances.ts';
  import type { ScriptAction } from '#protocols/shared/checking/schedule.ts';
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import { type SeatView, isReplicaDown, isLeading } from '#runtime/cluster/seat-view.ts';
  import { isSeatIsolated } from '../controls-view.ts';
  import type { SimulatedCluster } from '../simulated-cluster.svelte.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { seatSentence } from '#ui/cluster/stage/captions.ts';
  import { seatStatusText } from '#ui/cluster/model/seat-text.ts';

  /** A replica's cell in the table of manual steps: its status, and buttons to write, crash or restart. */
  interface Props {
    readonly cluster: SimulatedCluster;
    readonly seat: SeatView;
    readonly act: (...actions: readonly ScriptAction[]) => void;
    readonly onOpen: (seat: ReplicaId) => void;
  }
  const { cluster, seat, act, onOpen }: Props = $props();
  const room = getRoomProtocol();
  const { terms, progress, instances } = $derived(room.screen);
  const { summary, index, faults } = $derived(seat);
  const { condition, lying = [] } = $derived(
    cluster.frame.replicas[index] ?? { condition: 'wiped' as const, lying: [] },
  );
  const notes = $derived([
    seatStatusText(seat, terms),
    summary && !isReplicaDown(seat) && progress(summary)?.brief,
    lying.length > 0 && 'lies',
    isSeatIsolated(seat, cluster.machines) ? 'cut off' : faults.length > 0 && 'faulty links',
  ]);

  const open = $derived(summary?.instances?.open);
  const bits = [0, 1] as const;
  const foods = ['pizza', 'soup', 'rice', 'curry', 'salad', 'tea', 'cake', 'fish'];
  const value = $derived(foods[(cluster.frame.commands.at(-1)?.id ?? 0) % foods.length] ?? '');
  const toggles = {
    running: { type: 'crash', label: 'Crash' },
    paused: { type: 'wake', label: 'Wake' },
    crashed: { type: 'restart', label: 'Restart' },
    wiped: { type: 'restart', label: 'Restart' },
  } as const;
  const toggle = $derived(toggles[condition]);

  const perform = (action: ReplicaAction) => act(...cluster.stepsFor(action, index));
</script>

<div class="replica small" class:gone={isReplicaDown(seat)}>
  <button
    class="node number"
    type="button"
    aria-label={seatSentence(seat, cluster.picture.header.quorum, room.screen)}
    title="{terms.era} {summary && eraOf(summary)}"
    style:--era={eraColour(summary && eraOf(summary), terms.firstEra)}
    onclick={() => onOpen(seat.id)}
  >
    {#if isLeading(seat)}<Icon name="crown" size={14} />{/if}
    <Text value={summary ? terms.eraLabel(eraOf(summary)) : '–'} />
  </button>
  <p>
    <strong translate="no">{seat.name}</strong>
    <span class="soft"><Text value={notes.filter(Boolean).join(', ')} /></span>
  </p>
  {#if instances}
    <span>
      {#if open?.wantsInput}{#each bits as value (value)}
          <button
            type="button"
            aria-label="Input of {seat.name}: {instances.values[value]}"
            disabled={condition !== 'running'}
            onclick={() =>
              perform({
                type: 'operate',
                operation: { type: 'propose', instance: open.instance, value },
              })}
          >
            <Text value={instances.values[value]} />
          </button>
        {/each}{/if}
    </span>
  {:else}
    <button
      type="button"
      disabled={condition !== 'running'}
      onclick={() => perform({ type: 'send', command: { op: 'put', key: 'x', value } })}
    >
      <Text value="Write {value}" />
    </button>
  {/if}
  <button
    type="button"
    disabled={condition === 'wiped'}
    onclick={() => perform({ type: toggle.type })}
  >
    <Text value={toggle.label} />
  </button>
</div>

<style>
  .replica {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto auto;
    gap: var(--s1);
    align-items: center;
  }

  button {
    padding: 0 var(--s2);
    border-color: var(--line);
  }

  .node {
    flex-direction: column;
    gap: 0;
    width: 44px;
    height: 44px;
    margin-right: var(--s1);
    padding: 0;
    color: var(--on-term);
    font: var(--bold) var(--t-l) / 1 var(--sans);
    background: var(--era);
    border: 1.5px solid var(--ink);
    border-radius: 50%;
  }

  .gone .node {
    color: var(--ink-soft);
    background: var(--sunken);
    border-style: dashed;
  }

  p {
    line-height: 1.15;
  }

  strong {
    font-size: var(--t-m);
  }
</style>
