<script lang="ts">
  import { detailOf } from '#protocols/benor/summary.ts';
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import { eraOf, instanceRows } from '#ui/cluster/model/consensus-instances.ts';
  import type { ProtocolDetailProps } from '#ui/cluster/protocols/protocol-ui.ts';
  import ReplicaTable from '#ui/cluster/protocols/ReplicaTable.svelte';
  import ValueIcon from './ValueIcon.svelte';
  import PhaseHistogram from './PhaseHistogram.svelte';
  import { describeReplicaStep, phaseDistributionOf, bitLabel } from './phases.ts';

  /** The votes that each replica has counted in its phase, and how many phases the instances took. */
  const { seats, switches, isSaved }: ProtocolDetailProps = $props();
  const summaries = $derived(seats.map(({ summary }) => summary));
  const histogram = $derived(phaseDistributionOf(summaries, switches));
  const newest = $derived(instanceRows(seats, 1)[0]?.instance ?? 0);
</script>

<ReplicaTable
  translate="no"
  aria-label="Votes"
  corner="Phase"
  columns={['Wants', 'Reports', 'Proposals']}
>
  {#each seats as { id, name, summary, condition } (id)}
    {#if summary?.instances}
      {const { value, tallies } = $derived(summary.instances.open)}
      <tr>
        <th scope="row">
          <span class="phase number" style:background={eraColour(eraOf(summary), 1)}>
            {eraOf(summary) || '–'}
          </span>
          {name}
          <span class="doing soft">
            {condition === 'running' ? describeReplicaStep(summary, newest) : condition}
          </span>
        </th>
        <td>
          {#if value !== null}
            <ValueIcon {value} size={18} />
            {bitLabel(value)}
            {#if detailOf(summary)?.hasFlipped}<span class="doing soft">by coin</span>{/if}
          {/if}
        </td>
        {#each tallies as { needed, votes }, step (step)}
          <td class={{ few: needed <= 3 }}>
            {#each { length: needed }, i}
              {const vote = $derived(votes[i])}
              <span class={['vote', { missing: !vote }]}>
                {#if vote}<ValueIcon value={vote.value} size={16} />{/if}
              </span>
            {/each}
            <span class="unseen">
              {votes.length} of {needed}: {votes.map((vote) => bitLabel(vote.value)).join(', ')}
            </span>
          </td>
        {/each}
      </tr>
    {/if}
  {/each}
</ReplicaTable>
{#if histogram.instances > 0}<PhaseHistogram {histogram} />{/if}
{#if !isSaved}
  <p class="small soft">
    Why coins? Play <a href="#/network" target="_blank">You are the network</a>.
  </p>
{/if}

<style>
  p {
    margin: var(--s1);
  }

  .doing {
    font-weight: var(--regular);
  }

  .few,
  .doing {
    white-space: nowrap;
  }

  .phase {
    display: inline-block;
    min-width: 1.7em;
    color: var(--on-term);
    text-align: center;
    border-radius: var(--radius);
  }

  .vote {
    display: inline-grid;
    place-items: center;
    width: 20px;
    height: 20px;
    margin: 1px;
    vertical-align: middle;
    border: 1px solid var(--line-strong);
    border-radius: 4px;
  }

  .missing {
    border-style: dashed;
  }
</style>
