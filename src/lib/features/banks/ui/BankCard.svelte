<script lang="ts">
  import { bankOf, type BankIndex } from '#features/banks/program/account-encoding.ts';
  import { protocolNamed, roomProtocolNames } from '#protocols/registry.ts';
  import { paymentAmount } from '#features/banks/device/game.ts';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { bankNames, formatSignedNumber, type BanksView } from './view.ts';

  /** One bank: its replicas, and each account as a stack of coins. Held coins hover above their stack. */
  interface Props {
    readonly view: BanksView;
    readonly bank: BankIndex;
    /** With more accounts, the stacks have no names. */
    readonly namedMax: number;
  }
  const { view, bank, namedMax }: Props = $props();

  const coinsMax = 20;
  const cluster = $derived(view.board.clusters[bank]);
  const protocol = $derived(roomProtocolNames.find((name) => name === cluster?.protocol));
  const accounts = $derived(
    view.board.accounts
      .map((account, number) => ({ ...account, number }))
      .filter(({ number }) => bankOf(number) === bank),
  );
  const isNamed = $derived(accounts.length <= namedMax);
  const coinsOf = (balance: number | null) =>
    Math.max(0, Math.min(coinsMax, Math.round((balance ?? 0) / paymentAmount)));
</script>

<div class="bank" role="group" aria-label={bankNames[bank]}>
  <h2><Text value={bankNames[bank]} /></h2>
  <p class="cluster soft">
    {#if cluster}
      {#if protocol}<span translate="no">{protocolNamed(protocol).title}</span>{/if}
      <span class="seats" role="img" aria-label={pluralize(cluster.seats, 'replica')}>
        {#each { length: cluster.seats }, seat}<i class:leads={seat === cluster.leader}></i>{/each}
      </span>
      {#if cluster.leader === null}<span class="tone-unknown">no leader</span>{/if}
    {:else}<Text value="not open" />{/if}
  </p>
  <ul class:named={isNamed}>
    {#each accounts as { number, balance, hold } (number)}
      <li>
        <span class="coins">
          {#each { length: coinsOf(balance) }}<i></i>{/each}
          {#if hold}
            <b class="hold number">
              <span class:unseen={!isNamed}>
                <Text value="{formatSignedNumber(hold.amount)} held" />
              </span>
            </b>
          {/if}
        </span>
        <span class="owner" class:unseen={!isNamed} translate="no">{view.names[number]}</span>
        <strong class="number" class:unseen={!isNamed}>
          <Text value={balance ?? 'damaged'} />
        </strong>
      </li>
    {/each}
  </ul>
  {#if !isNamed}
    <p class="soft">
      <Text
        value="{pluralize(accounts.length, 'account')}, {accounts.filter(({ hold }) => hold).length}
        held"
      />
    </p>
  {/if}
</div>

<style>
  .bank {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    padding: 0.5em 0.6em;
    text-align: center;
    background: var(--raised);
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
  }

  h2 {
    font-size: 1.1em;
  }

  .cluster,
  .seats {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.4em;
    align-items: center;
    justify-content: center;
  }

  .seats {
    gap: 0.15em;
  }

  .seats i {
    width: 0.6em;
    height: 0.6em;
    border: 0.1em solid var(--ink-soft);
    border-radius: 50%;
  }

  .seats .leads {
    background: var(--ink-soft);
  }

  ul {
    display: flex;
    flex: 1;
    gap: 2px;
    justify-content: center;
    min-height: var(--stacks, 0);
  }

  li {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
  }

  .owner {
    overflow: hidden;
    white-space: nowrap;
    text-overflow: ellipsis;
  }

  .coins {
    display: flex;
    flex: 1;
    flex-direction: column-reverse;
    align-items: center;
    min-height: 0;
    margin-bottom: 0.2em;
  }

  .coins i {
    flex: 0 1 var(--coin, 0.5em);
    width: min(3em, 90%);
    background: var(--term-5);
    border: 1px solid var(--unknown);
    border-radius: 0.25em;
  }

  .hold {
    min-width: 90%;
    min-height: 0.6em;
    margin-bottom: 0.3em;
    font-size: 0.8em;
    color: var(--unknown);
    background: var(--unknown-wash);
    border: 2px dashed var(--unknown);
    border-radius: var(--radius);
  }

  .named .hold {
    min-width: 0;
    padding-inline: 0.25em;
  }

  @media (--phone) {
    .coins i {
      flex-basis: 0.3em;
      border-width: 0 0 1px;
    }
  }
</style>
