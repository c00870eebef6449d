<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { bankOf } from '#features/banks/program/account-encoding.ts';
  import { paymentAmount, currentBankSceneOf } from '#features/banks/device/game.ts';
  import ClockSkewDial from './ClockSkewDial.svelte';
  import {
    bankNames,
    transferStepIndicatorsOf,
    describeTransfer,
    type BanksModel,
    type BankPhoneView,
  } from './view.ts';

  /** A person's account, and the teller on their phone. */
  interface Props {
    readonly model: BanksModel;
    readonly phone: BankPhoneView;
  }
  const { model, phone }: Props = $props();

  const { game, board, names } = $derived(model.view);
  const { scriptedPayments, round } = $derived(currentBankSceneOf(game));
  const { self, scriptedPayment, transfer, mayPay } = $derived(phone);
  const isFree = $derived(round === null);
  const others = $derived([...names.keys()].filter((account) => account !== self));
  let chosen = $state<number | null>(null);
  /** At first, a neighbour in the other bank. */
  const payee = $derived(
    chosen !== null && chosen !== self ? chosen : self + 1 < names.length ? self + 1 : self - 1,
  );
  /** After a reload, only the board knows it. */
  const hasPaid = $derived(board.transfers.some(({ from }) => from === self));
  let isStepwise = $state(false);

  const pay = () =>
    model.withPhone((own) => own.pay(payee, isFree && isStepwise ? 'after each step' : 'nowhere'));
  const setSkew = (skew: number) => model.withPhone((own) => (own.skew = skew));
</script>

<section class="stack" aria-label="Your account">
  <p class="row spread">
    <span>
      <Text value="You are" /> <strong translate="no">{names[self]}</strong><Text
        value=", {bankNames[bankOf(self)]}"
      />
    </span>
    <strong class="balance number">
      <Text value={board.accounts[self]?.balance ?? 'damaged'} />
    </strong>
  </p>
  {#if scriptedPayments.length === 0}
    <div class="pay">
      <button class="primary" type="button" disabled={!mayPay} onclick={pay}>
        <Text value="Pay {paymentAmount} to" />
      </button>
      <select aria-label="Payee" translate="no" bind:value={() => payee, (to) => (chosen = to)}>
        {#each others as account (account)}<option value={account}>{names[account]}</option>{/each}
      </select>
    </div>
    {#if isFree}
      <label class="checkable">
        <input type="checkbox" bind:checked={isStepwise} />Step by step
      </label>
    {/if}
  {:else if !scriptedPayment}
    <p class="soft">Others pay in this step. Watch the banks.</p>
  {:else if hasPaid && !transfer}
    <p>You have had your turn. The reload ended your teller.</p>
  {:else if scriptedPayment !== scriptedPayments[0]}
    {#if !transfer}<p>
        <Text value="Your phone pays by itself, right after {names[game.participants[0]]}." />
      </p>{/if}
  {:else if !transfer}
    <button
      class="primary"
      type="button"
      disabled={!mayPay}
      onclick={() => model.withPhone((own) => own.payAsScripted())}
    >
      <span>
        <Text value="Pay {paymentAmount} to" />
        <span translate="no">{names[game.participants[scriptedPayment.payee] ?? 0]}</span>
      </span>
    </button>
  {/if}
  {#if scriptedPayments.length === 0 || scriptedPayment}
    <ol aria-label="Steps of your transfer">
      {#each transferStepIndicatorsOf(transfer) as { word, state }, i (i)}
        <li data-state={state}>
          <i></i><Text value={word} /><span class="unseen"><Text value=": {state}" /></span>
        </li>
      {/each}
    </ol>
    <p role="status"><Text value={transfer ? describeTransfer(transfer, names) : ''} /></p>
  {/if}
  {#if transfer && !transfer.hasEnded && (isFree || transfer.isStopped)}
    <div class="wrap">
      {#if isFree && transfer.isStopped}
        <button
          class="primary"
          type="button"
          onclick={() => model.withPhone((own) => own.resume())}
        >
          Next step
        </button>
      {/if}
      <button
        class:primary={!isFree}
        type="button"
        onclick={() => model.withPhone((own) => own.walkAway())}
      >
        Walk away
      </button>
    </div>
  {/if}
  {#if isFree || scriptedPayment?.skew}<ClockSkewDial
      {phone}
      onSkew={isFree ? setSkew : null}
    />{/if}
</section>

<style>
  section {
    align-content: start;
  }

  .balance {
    font-size: var(--t-xl);
  }

  .pay {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: var(--s2);
  }

  ol {
    display: flex;
    padding: 0;
    font-size: var(--t-s);
    list-style: none;
  }

  li {
    display: grid;
    flex: 1;
    justify-items: center;
  }

  li i {
    width: var(--s5);
    height: var(--s5);
    border: 2px solid var(--line-strong);
    border-radius: 50%;
  }

  [data-state='done'] i {
    background: var(--ok);
    border-color: var(--ok);
  }

  [data-state='under way'] i {
    background: linear-gradient(90deg, var(--unknown) 50%, transparent 50%);
    border-color: var(--unknown);
  }
</style>
