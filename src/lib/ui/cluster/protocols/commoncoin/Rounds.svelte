<script lang="ts">
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import ScrollRegion from '#ui/base/kit/layout/ScrollRegion.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { ProtocolDetailProps } from '#ui/cluster/protocols/protocol-ui.ts';
  import ReplicaTable from '#ui/cluster/protocols/ReplicaTable.svelte';
  import CoinEnvelope from './CoinEnvelope.svelte';
  import { describeCoin, coinOutcomeOf, coinRoundsOf, bitLabel } from './rounds.ts';

  /** Shows the newest round's coin, whether its votes are final, and what each replica did after each coin. */
  const { seats, Explained }: ProtocolDetailProps = $props();
  const view = $derived(coinRoundsOf(seats));
</script>

{#if view}
  {const { round, envelope, binding } = $derived(view.shown)}
  {const { stage } = $derived(binding)}
  <section class="stack" aria-label="The coin">
    <div class="now row wrap">
      <CoinEnvelope {envelope} />
      <div class="told stack">
        <h3><Text value="Instance {view.instance}, round {round}" /></h3>
        <ol aria-label="Steps of the round">
          <li class="done">Vote</li>
          {#if stage === 'unbound'}
            <li class="left-out">Not confirmed</li>
          {:else}
            <li class={{ done: stage === 'bound' }}>Confirm</li>
            <li class={['bound', { done: stage === 'bound' }]}>Votes final</li>
          {/if}
          <li class={{ done: envelope.seals.some(({ share }) => share === 'given') }}>Shares</li>
          <li class={{ done: envelope.coin !== null }}>Coin</li>
        </ol>
        <p role="status"><Explained text="{binding.text} {describeCoin(envelope)}" /></p>
      </div>
    </div>
    <ScrollRegion role="group" label="Rounds">
      <ReplicaTable
        translate="no"
        corner="Round"
        columns={seats}
        widthsPx={{ first: 78, other: 64 }}
      >
        {#each view.rows as { round, cells, envelope: { coin } } (round)}
          <tr>
            <th scope="row">
              <b class="number" style:background={eraColour(round, 1)}>{round}</b>
              {coin === null ? 'closed' : bitLabel(coin)}
            </th>
            {#each cells as cell, i (i)}
              <td>
                {#if cell && !seats[i]?.liar}
                  {const { left, coin } = $derived(cell)}
                  {const outcome = $derived(coin === null ? null : coinOutcomeOf(left, coin))}
                  <span class="soft">
                    {left.length === 1
                      ? `only ${left.map(bitLabel).join()}`
                      : ['votes', '', 'both'][left.length]}
                  </span>
                  {#if outcome}
                    <span class={outcome.verb}>{outcome.verb} {outcome.word}</span>
                  {/if}
                {/if}
              </td>
            {/each}
          </tr>
        {/each}
      </ReplicaTable>
    </ScrollRegion>
  </section>
{/if}

<style>
  section {
    flex: none;
    grid-template-columns: minmax(0, 1fr);
    padding-bottom: var(--s2);
    font-size: var(--t-s);
  }

  .now {
    gap: var(--s2) var(--s4);
  }

  .told {
    flex: 1 1 220px;
  }

  h3 {
    font-size: var(--t-m);
  }

  p {
    min-height: 4.05em;
    line-height: 1.35;
  }

  ol {
    display: flex;
    gap: 3px;
    font-size: var(--t-xs);
  }

  li {
    flex: 1;
    padding-right: var(--s1);
    color: var(--ink-soft);
    white-space: nowrap;
    border-top: 4px dotted var(--line-strong);
  }

  .done {
    color: var(--ink);
    font-weight: var(--bold);
    border-top: 4px solid var(--ink);
  }

  .bound.done {
    color: var(--ok);
    border-color: var(--ok);
  }

  .left-out {
    flex: 2;
    color: var(--unknown);
    border-color: transparent;
  }

  tr {
    font-size: var(--t-xs);
  }

  td span {
    display: block;
    line-height: 1.25;
  }

  .number {
    padding: 1px 6px;
    color: var(--on-term);
    border-radius: 4px;
  }

  .decides {
    color: var(--ok);
    font-weight: var(--bold);
  }
</style>
