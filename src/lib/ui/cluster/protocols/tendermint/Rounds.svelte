<script lang="ts">
  import ScrollRegion from '#ui/base/kit/layout/ScrollRegion.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { ProtocolDetailProps } from '#ui/cluster/protocols/protocol-ui.ts';
  import VoteChip from './VoteChip.svelte';
  import LockIcon from './LockIcon.svelte';
  import RoundRows from './RoundRows.svelte';
  import { roundGridOf } from './rounds.ts';

  /**
   * A table of one Tendermint height, with each replica's lock and votes. The newest round is first, to fit a short
   * panel.
   */
  const { seats, Explained }: ProtocolDetailProps = $props();
  const table = $derived(roundGridOf(seats));
  const isNarrow = $derived((table?.columns.length ?? 0) > 7);
</script>

{#if table}
  {const { height, columns, rows, quorum, contest, values } = $derived(table)}
  <section class="stack tight" aria-label="Rounds of height {height}">
    <div class="says row">
      {#if contest}
        <div class="contest row" aria-hidden="true">
          <LockIcon lock={contest.lock} isOpen={contest.opens} />
          {#if contest.proof}
            <Text value={contest.opens ? '≤' : '>'} />
            <span class="proof" style:background={contest.proof.value.colour}>
              proof <b><Text value={contest.proof.round} /></b>
            </span>
          {/if}
        </div>
      {/if}
      <p role="status">
        <strong><Text value="Height {height}." /></strong>
        <Explained text={table.text} />
      </p>
    </div>
    <ScrollRegion role="group" label="Votes">
      <table translate="no" style:min-width="{columns.length * (isNarrow ? 5.2 : 6.6)}em">
        <thead>
          <tr>
            {#each columns as { seat, locked, valid, decided } (seat.id)}
              <th scope="colgroup" colspan="2">
                <div class="replica">
                  <strong class="row wrap"><LockIcon lock={locked} />{seat.name}</strong>
                  {#if decided}
                    <span class="decided">decided {decided.value.name}</span>
                  {:else}
                    <span>{locked ? `locked on ${locked.value.name}` : 'not locked'}</span>
                    {#if valid && valid.value !== locked?.value}
                      <span>would propose {valid.value.name}</span>
                    {/if}
                  {/if}
                  {#if locked}<span class="unseen">lock of round {locked.round}</span>{/if}
                </div>
              </th>
            {/each}
          </tr>
          <tr class="soft">
            {#each columns as { seat } (seat.id)}
              <th scope="col"><abbr title="prevote">1st</abbr></th>
              <th scope="col"><abbr title="precommit">2nd</abbr></th>
            {/each}
          </tr>
        </thead>
        {#each rows.toReversed() as row (row.round)}<RoundRows {row} {quorum} {isNarrow} />{/each}
      </table>
    </ScrollRegion>
    <ul class="soft" aria-label="Marks">
      <li>1st vote: prevote; 2nd: precommit</li>
      <li><VoteChip vote="nil" /> <Text value="a vote for nothing" /></li>
      {#each values as value, i (i)}
        {#if isNarrow || value.name === value.letter}
          <li>
            <VoteChip vote={value} {isNarrow} />
            <code translate="no">{value.text}</code>
          </li>
        {/if}
      {/each}
    </ul>
  </section>
{/if}

<style>
  section {
    flex: none;
    min-width: 0;
    font-size: var(--t-xs);
  }

  .says,
  .contest {
    font-size: var(--t-s);
  }

  .says {
    min-height: 2.7em;
    line-height: 1.35;
    text-wrap: pretty;
  }

  .contest {
    flex: none;
    gap: var(--s1);
  }

  .proof {
    padding: 2px var(--s1);
    color: var(--on-term);
    border-radius: 2px;
  }

  table {
    table-layout: fixed;
  }

  th {
    padding: 0;
    font-weight: var(--regular);
    vertical-align: top;
    text-align: center;
  }

  abbr {
    text-decoration: none;
  }

  .replica {
    display: grid;
    justify-items: center;
    padding: 0 2px 2px;
    line-height: 1.2;
    overflow-wrap: anywhere;
  }

  .replica strong {
    gap: 0 var(--s1);
    justify-content: center;
  }

  .decided {
    color: var(--ok);
    font-weight: var(--bold);
  }

  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 2px var(--s3);
    overflow-wrap: anywhere;
  }
</style>
