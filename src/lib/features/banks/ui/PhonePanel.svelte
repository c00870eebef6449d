<script lang="ts">
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { bankNames, bankOf, paymentAmount } from '#features/banks/program/account-encoding.ts';
  import ClockSkewDial from './ClockSkewDial.svelte';
  import type { SimulatedBanksModel } from './simulated-model.svelte.ts';
  import { transferStepIndicatorsOf, describeTransfer } from './view.ts';

  /** A person's account, and the teller on their phone. */
  const { model }: { readonly model: SimulatedBanksModel } = $props();

  const { customers, names, phone } = $derived(model.view);
  const { self, transfer, mayPay } = $derived(phone);
  const others = $derived([...names.keys()].filter((account) => account !== self));
  let chosen = $state<number | null>(null);
  /** The default payee is the next account, which is in the other bank. */
  const payee = $derived(chosen !== null && chosen !== self ? chosen : (self + 1) % names.length);
  let isStepwise = $state(false);

  const pay = () =>
    model.withPhone((own) => {
      own.pay(payee);
      if (isStepwise) own.step();
    });
</script>

<section class="stack" aria-label="Your account">
  <p class="row spread">
    <span>
      <Text value="You are" /> <strong translate="no">{names[self]}</strong><Text
        value=", {bankNames[bankOf(self)]}"
      />
    </span>
    <strong class="balance number">
      <Text value={customers[self]?.bankClient?.balance ?? 'damaged'} />
    </strong>
  </p>
  <div class="pay">
    <button class="primary" type="button" disabled={!mayPay} onclick={pay}>
      <Text value="Pay {paymentAmount} to" />
    </button>
    <select aria-label="Payee" translate="no" bind:value={() => payee, (to) => (chosen = to)}>
      {#each others as account (account)}<option value={account}>{names[account]}</option>{/each}
    </select>
  </div>
  <label class="checkable"><input type="checkbox" bind:checked={isStepwise} />Step by step</label>
  <ol aria-label="Steps of your transfer">
    {#each transferStepIndicatorsOf(transfer) as { word, state }, i (i)}
      <li data-state={state}>
        <i></i><Text value={word} /><span class="unseen"><Text value=": {state}" /></span>
      </li>
    {/each}
  </ol>
  <p role="status"><Explained text={transfer ? describeTransfer(transfer, names) : ''} /></p>
  {#if transfer && !transfer.hasEnded}
    <div class="wrap">
      {#if transfer.isStopped}
        <button class="primary" type="button" onclick={() => model.withPhone((own) => own.step())}>
          Next step
        </button>
      {/if}
      <button type="button" onclick={() => model.withPhone((own) => own.walkAway())}>
        Walk away
      </button>
    </div>
  {/if}
  <ClockSkewDial {phone} onSkew={(skew) => model.withPhone((own) => (own.skew = skew))} />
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
