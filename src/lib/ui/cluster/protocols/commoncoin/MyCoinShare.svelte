<script lang="ts">
  import { manualSharesSwitch } from '#protocols/commoncoin/setting.ts';
  import { detailOf } from '#protocols/commoncoin/summary.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { OwnReplicaProps } from '#ui/cluster/protocols/protocol-ui.ts';
  import CoinEnvelope from './CoinEnvelope.svelte';
  import { coinViewOf, describeCoin, coinOutcomeOf, bitLabel } from './rounds.ts';

  /** Shows the coin as this tab's replica knows it, the effect of each outcome, and a button to release its share. */
  const { seat, seats, switches, operate }: OwnReplicaProps = $props();
  const rounds = $derived(detailOf(seat.summary)?.rounds ?? []);
  const round = $derived(rounds.findLast(({ left }) => left.length > 0));
  const before = $derived(rounds.findLast(({ coin }) => coin !== null));
  const open = $derived(seat.summary?.instances?.open);
  const meanings = {
    decides: (word: string) => `${word} is decided.`,
    keeps: (word: string) => `you keep ${word}, for one more round.`,
    takes: (word: string) => `you want ${word} in the next round.`,
  };
</script>

{#if round}
  {const envelope = $derived(coinViewOf(seats, [round]))}
  <section class="stack" aria-label="My coin">
    <CoinEnvelope {envelope} />
    <h3><Text value="Round {round.round}: {describeCoin(envelope)}" /></h3>
    {#if round.coin === null && open?.phase}
      {#if before && before.coin !== null}
        <p class="soft">
          <Text value="The coin of round {before.round} showed {bitLabel(before.coin)}." />
        </p>
      {/if}
      {#each [1, 0] as const as side (side)}
        {const { verb, word } = $derived(coinOutcomeOf(round.left, side))}
        <p>
          <b><Text value="If it shows {bitLabel(side)}:" /></b>
          <Text value={meanings[verb](word)} />
        </p>
      {/each}
    {/if}
    {#if switches.includes(manualSharesSwitch.name)}
      <button
        type="button"
        class={{ primary: open?.wantsToss }}
        aria-disabled={!open?.wantsToss}
        onclick={() => operate({ type: 'toss' })}
      >
        Give my share
      </button>
    {/if}
  </section>
{/if}

<style>
  h3 {
    font-size: var(--t-l);
  }

  button {
    min-height: 52px;
    font-size: var(--t-l);
  }
</style>
