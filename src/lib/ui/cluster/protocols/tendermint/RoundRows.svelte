<script lang="ts">
  import VoteChip from './VoteChip.svelte';
  import type { RoundRow } from './rounds.ts';

  /** One round: its proposal, its precommits so far, and the two votes of each replica. */
  interface Props {
    readonly row: RoundRow;
    readonly quorum: number;
    readonly isNarrow: boolean;
  }
  const { row, quorum, isNarrow }: Props = $props();
  const { round, proposer, proposal, cells, precommits, outcome } = $derived(row);
</script>

<tbody translate="no" class={{ open: outcome === 'open' }} aria-label="Round {round}">
  <tr>
    <th scope="rowgroup" colspan={2 * cells.length}>
      <div class="heading">
        <span>
          <strong>Round {round}.</strong>
          {#if proposal}
            {proposer} proposes <VoteChip vote={proposal.value} {isNarrow} />
            {proposal.validRound === null
              ? 'as a new value'
              : `with a proof from round ${proposal.validRound}`}
          {:else}
            No proposal from {proposer}{outcome === 'open' ? ' yet' : ''}
          {/if}
        </span>
        <span class={['outcome', { decided: outcome === 'decided' }]}>
          {#if outcome === 'decided'}
            decided
          {:else}
            {precommits} of {quorum} precommits
          {/if}
        </span>
      </div>
    </th>
  </tr>
  <tr class="votes">
    {#each cells as { prevote, precommit, isStressed }, place (place)}
      <td class={['first', { stressed: isStressed }]}><VoteChip vote={prevote} {isNarrow} /></td>
      <td class="second"><VoteChip vote={precommit} {isNarrow} /></td>
    {/each}
  </tr>
  {#if cells.some(({ remark }) => remark)}
    <tr class="remarks">
      {#each cells as { remark, isStressed }, place (place)}
        <td colspan="2" class={{ stressed: isStressed }}>{remark}</td>
      {/each}
    </tr>
  {/if}
</tbody>

<style>
  tbody {
    border-top: 1px solid var(--line);
  }

  .open {
    background: var(--raised);
  }

  th {
    padding: var(--s1) var(--s1) 2px;
    font-weight: var(--regular);
  }

  .heading {
    display: flex;
    gap: var(--s2);
    justify-content: space-between;
  }

  .outcome {
    color: var(--ink-soft);
    white-space: nowrap;
  }

  .decided {
    color: var(--ok);
    font-weight: var(--bold);
  }

  .votes {
    --ballot-width: 100%;
    --ballot-height: 2em;
    --ballot-padding: 0;
    --ballot-align: top;
  }

  .first {
    padding: 2px 1px var(--s1) var(--s1);
  }

  .second {
    padding: 2px var(--s1) var(--s1) 1px;
  }

  .first.stressed > :global(span) {
    outline: 2px solid var(--ink);
  }

  .remarks td {
    padding: 0 2px var(--s1);
    color: var(--ink-soft);
    line-height: 1.15;
    text-align: center;
    vertical-align: top;
  }

  .remarks .stressed {
    color: var(--ink);
    font-weight: var(--bold);
  }
</style>
