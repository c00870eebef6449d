<script lang="ts">
  import { phases, type ZabDetail } from '#protocols/zab/summary.ts';
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { ProtocolDetailProps } from '#ui/cluster/protocols/protocol-ui.ts';
  import ReplicaTable from '#ui/cluster/protocols/ReplicaTable.svelte';

  /** Shows which of Zab's four phases each replica is in, the epoch that it has promised, and the epoch of its log. */
  const { seats }: ProtocolDetailProps = $props();
</script>

{#snippet epoch(number: number)}
  <span class="epoch number" style:background={eraColour(number, 1)}><Text value={number} /></span>
{/snippet}

<ReplicaTable
  translate="no"
  aria-label="Phases"
  corner="Replica"
  columns={['Phase', 'Promised', 'Label of log']}
>
  {#each seats as { id, name, summary, condition } (id)}
    {#if summary?.detail}
      {const { phase, label } = $derived(summary.detail as ZabDetail)}
      {const reached = $derived(condition === 'running' ? phases.indexOf(phase) : -1)}
      <tr>
        <th scope="row">{name}</th>
        <td class="phase">
          {#each phases as one, i (one)}
            <span class={['step', { reached: i <= reached }]}></span>
          {/each}
          {reached < 0 ? condition : phase}
        </td>
        <td>{@render epoch(summary.term)}</td>
        <td>{@render epoch(label)}</td>
      </tr>
    {/if}
  {/each}
</ReplicaTable>

<style>
  .phase {
    width: 50%;
    white-space: nowrap;
  }

  .step {
    display: inline-block;
    width: 0.9em;
    height: 0.7em;
    margin-right: 2px;
    border: 1px solid var(--line-strong);
  }

  .reached {
    background: var(--ink);
    border-color: var(--ink);
  }

  .epoch {
    padding: 0 var(--s2);
    color: var(--on-term);
    border-radius: var(--radius);
    font-weight: var(--bold);
  }
</style>
