<script lang="ts">
  import type { ToldLie } from '#runtime/hall/experiment-messages.ts';
  import { valueColour } from '#ui/base/kit/graphics/colours.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import { isLiar, namedSeatsOf, wordOfLie } from './experiment-text.ts';
  import WordChip from './WordChip.svelte';

  /**
   * The most votes that each word of a lie can get under PBFT (§4.2). An honest replica votes only for the word that it
   * was told. The liars stand in the middle, where the two sets of voters overlap.
   */
  interface Props {
    readonly lie: ToldLie;
    /** By seat. */
    readonly names: readonly string[];
  }
  const { lie, names }: Props = $props();
  const seats = $derived(namedSeatsOf(lie, names));
  const columns = $derived([
    ...seats.filter(({ told }) => told === 0),
    ...seats.filter(isLiar),
    ...seats.filter(({ told }) => told === 1),
  ]);
  const rows = $derived(
    ([0, 1] as const).map((version) => {
      const votes = columns.map((seat) => isLiar(seat) || seat.told === version);
      return { word: wordOfLie(lie, version), votes, count: votes.filter(Boolean).length };
    }),
  );
</script>

<table class={{ crowded: columns.length > 4 }}>
  <caption>
    <Text
      value="A word needs a quorum: votes from {lie.quorum} of the {lie.seats.length} replicas."
    />
  </caption>
  <thead>
    <tr>
      <td class="word"></td>
      {#each columns as seat, i (i)}
        <th scope="col" class={{ liar: isLiar(seat) }}>
          <bdi class="ellipsis" translate="no">{seat.name}</bdi>
          {#if isLiar(seat)}<span class="tone-fail">liar</span>{/if}
        </th>
      {/each}
      <td class="sum"></td>
    </tr>
  </thead>
  <tbody>
    {#each rows as { word, votes, count } (word)}
      <tr>
        <th scope="row"><WordChip {word} /></th>
        {#each columns as seat, i (i)}
          <td class={{ liar: isLiar(seat) }}>
            <span class={['vote', { given: votes[i] }]} style:--colour={valueColour(word)}>
              {#if votes[i]}<Icon name="hand" size="1.3em" />{/if}
              <span class="unseen"><Text value={votes[i] ? 'can vote for it' : 'cannot'} /></span>
            </span>
          </td>
        {/each}
        <td class="sum number">
          <Text value={pluralize(count, 'vote')} />
          <b><Text value={count >= lie.quorum ? '✓ quorum' : '✗ too few'} /></b>
        </td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    width: min(100%, 46em);
    margin-inline: auto;
    line-height: 1.2;
    text-align: center;
    table-layout: fixed;
    border-collapse: collapse;
  }

  caption {
    padding-bottom: 0.6em;
    font-size: 1.15em;
    font-weight: var(--bold);
  }

  th,
  td {
    padding: 0.35em 0.1em;
    font-size: 1em;
    text-align: center;
    vertical-align: middle;
  }

  thead th {
    vertical-align: top;
  }

  tbody tr {
    border-top: 1px solid var(--line);
  }

  bdi,
  b {
    display: block;
  }

  thead span {
    font-weight: var(--regular);
  }

  .word {
    width: 3.8em;
  }

  .sum {
    width: 5.8em;
    white-space: nowrap;
  }

  .liar {
    background: var(--fail-wash);
  }

  .vote {
    display: grid;
    place-items: center;
    width: min(100%, 2.3em);
    aspect-ratio: 1;
    margin-inline: auto;
    border: 0.08em dashed var(--line-strong);
    border-radius: 50%;
  }

  .given {
    color: var(--on-term);
    background: var(--colour);
    border: 0.08em solid var(--ink);
  }

  .crowded {
    font-size: max(var(--t-xs), 0.85em);
  }

  @media (--phone) {
    table {
      font-size: var(--t-s);
    }

    .crowded {
      font-size: var(--t-xs);
    }
  }
</style>
