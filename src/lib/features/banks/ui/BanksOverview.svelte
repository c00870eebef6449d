<script lang="ts">
  import { openingBalance } from '#features/banks/program/account-encoding.ts';
  import { sumBalances } from '#features/banks/device/status-board.ts';
  import { currentBankSceneOf } from '#features/banks/device/game.ts';
  import { formatDuration } from '#ui/base/kit/text/durations.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import BankCard from './BankCard.svelte';
  import TimestampOrderChart from './TimestampOrderChart.svelte';
  import { transferStateLabels, type BanksView } from './view.ts';

  /** The two banks, and between them the sums and the last transfers. */
  interface Props {
    readonly view: BanksView;
    readonly isWall?: boolean;
  }
  const { view, isWall = false }: Props = $props();

  const { board, names } = $derived(view);
  const { round, kind } = $derived(currentBankSceneOf(view.game));
  const { sum, runningMs } = $derived(board.audits);
  const { epsilonMs } = $derived(view.game.switches);
  const namedMax = $derived(isWall ? 4 : 3);
  /** An audit takes twice ε. What takes 2 s more waits for something. */
  const isWaiting = $derived(runningMs > 2 * epsilonMs + 2_000);
  /** Each payer's newest, so that nobody can fill the list. */
  const lastTransfers = $derived(
    board.transfers
      .filter((one, _, all) => all.findLast(({ from }) => from === one.from) === one)
      .slice(-3),
  );
  const isWrong = $derived(sum !== null && sum !== openingBalance * board.accounts.length);
</script>

<div class="banks" class:wall={isWall}>
  <BankCard {view} bank={0} {namedMax} />
  <div class="between">
    <dl>
      <div>
        <dt><Text value={isWrong ? 'Audited sum: wrong' : 'Audited sum'} /></dt>
        <dd class="number" class:tone-fail={isWrong}><Text value={sum ?? '…'} /></dd>
      </div>
      <div class="soft">
        <dt>Newest balances</dt>
        <dd class="number">
          <Text value={sumBalances(board.accounts.map(({ balance }) => balance))} />
        </dd>
      </div>
    </dl>
    {#if isWaiting}
      <p class="tone-unknown">
        <Text value="The next audit has waited {formatDuration(runningMs)}." />
      </p>
    {:else if sum === null && epsilonMs >= 1_000}
      <p class="soft">
        <Text value="With these clocks, an audit waits {formatDuration(2 * epsilonMs)}." />
      </p>
    {/if}
    <ul aria-label="Last transfers">
      {#each lastTransfers as { from, to, state }, i (i)}
        <li>
          <span translate="no">{names[from]} → {names[to]}</span>:
          <span class={state === 'paid' ? 'tone-ok' : 'tone-unknown'}>
            <Text value={transferStateLabels[state]} />
          </span>
        </li>
      {/each}
    </ul>
  </div>
  <BankCard {view} bank={1} {namedMax} />
  {#if (round === 2 || round === null) && kind !== 'question'}
    <div class="below"><TimestampOrderChart {view} /></div>
  {/if}
</div>

<style>
  .banks {
    --stacks: 11em;
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1.15fr) minmax(0, 1fr);
    gap: 0.6em;
    align-content: start;
  }

  .wall {
    --stacks: 0;
    --coin: 0.8em;
    grid-template-rows: minmax(0, 1fr);
    min-height: 0;
    padding: 0 var(--edge) 0.6em;
  }

  .between {
    display: flex;
    flex-direction: column;
    gap: 0.4em;
    min-height: 0;
    text-align: center;
  }

  dl {
    display: flex;
    justify-content: space-evenly;
  }

  dt {
    font-size: 0.85em;
  }

  dd {
    margin: 0;
    font-size: 2.6em;
    font-weight: var(--bold);
  }

  .soft dd {
    font-weight: var(--regular);
  }

  .below {
    grid-column: 1 / -1;
  }

  @media (--phone) {
    .banks {
      --stacks: 7em;
      grid-template-columns: repeat(2, minmax(0, 1fr));
      font-size: 0.9em;
    }

    .between,
    .below {
      grid-column: 1 / -1;
      order: 1;
    }

    dd {
      font-size: 2em;
    }
  }
</style>
