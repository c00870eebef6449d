<script lang="ts">
  import { voteStateLabels, type VoteMatrix, type SlotPhase } from './vote-matrix.ts';
  import VoteMark from './VoteMark.svelte';

  /** A table of the votes for one PBFT slot: a row per sender, a column per phase, and a footer with the quorum counts. */
  interface Props {
    readonly matrix: VoteMatrix;
    /** The colour of the slot's view. */
    readonly colour: string;
  }
  const { matrix, colour }: Props = $props();

  const phases: readonly { phase: SlotPhase; letters: string; name: string }[] = [
    { phase: 'prePrepare', letters: 'PP', name: 'pre-prepare' },
    { phase: 'prepare', letters: 'P', name: 'prepare' },
    { phase: 'commit', letters: 'C', name: 'commit' },
  ];
</script>

<table class="ruled" translate="no">
  <thead>
    <tr>
      <th scope="col"><span class="unseen">Sender</span></th>
      {#each phases as { phase, letters, name } (phase)}
        <th scope="col"><b translate="no">{letters}</b> <span class="name soft">{name}</span></th>
      {/each}
    </tr>
  </thead>
  <tbody>
    {#each matrix.rows as row (row.id)}
      <tr>
        <th scope="row" class={{ mine: row.mine }}>
          <span class="who">{row.name}</span>
          {#if row.primary}<span class="soft primary">primary</span>{/if}
        </th>
        {#each phases as { phase, letters } (phase)}
          {const mark = $derived(row.marks[phase])}
          <td class={mark}>
            {#if phase === 'prePrepare' && !row.primary}
              <span class="unseen">only the primary proposes</span>
            {:else}
              <VoteMark {mark} letters={mark === 'implied' ? 'PP' : letters} {colour} />
              <span class="word">{voteStateLabels[mark]}</span>
            {/if}
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
  <tfoot>
    <tr>
      <th scope="row">quorum</th>
      {#each phases as { phase } (phase)}
        {const tally = $derived(matrix.tallies[phase])}
        <td class={['number tally', { reached: tally.have >= tally.needed }]}>{tally.text}</td>
      {/each}
    </tr>
  </tfoot>
</table>

<style>
  table {
    table-layout: fixed;
    font-size: var(--t-s);
    line-height: 1.2;
  }

  th,
  td {
    height: 26px;
    padding: 1px var(--s2);
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  th:first-child {
    width: 27%;
    padding-left: 0;
    font-weight: var(--semibold);
  }

  thead th {
    font-weight: var(--regular);
    border-bottom-color: var(--line-strong);
  }

  thead b {
    font-weight: var(--bold);
  }

  .mine .who {
    padding: 0 6px;
    color: var(--surface);
    background: var(--ink);
    border-radius: 8px;
  }

  .primary {
    font-size: var(--t-xs);
    font-weight: var(--regular);
  }

  .word {
    margin-left: 4px;
    color: var(--ink-soft);
    font-size: var(--t-xs);
  }

  .none .word {
    color: var(--ink-faint);
  }

  .conflicting .word {
    color: var(--fail);
    font-weight: var(--bold);
  }

  .early .word {
    color: var(--unknown);
  }

  tfoot th,
  tfoot td {
    border-bottom: 0;
    font-size: var(--t-xs);
    font-weight: var(--semibold);
    white-space: normal;
  }

  tfoot th {
    color: var(--ink-soft);
  }

  .tally {
    color: var(--unknown);
  }

  .tally.reached {
    color: var(--ok);
  }

  @container (max-width: 460px) {
    .word,
    thead .name {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }

    th,
    td {
      padding-inline: var(--s1);
    }

    th:first-child {
      width: 38%;
    }
  }
</style>
