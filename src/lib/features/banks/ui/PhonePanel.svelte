<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { bankOf } from '#features/banks/program/texts.ts';
  import { amount, sceneIn } from '#features/banks/device/game.ts';
  import ClockDial from './ClockDial.svelte';
  import { bankNames, lampsOf, transferSentence, type BanksTable, type PhoneView } from './view.ts';

  /** A person's account, and the teller on their phone. */
  interface Props {
    readonly table: BanksTable;
    readonly phone: PhoneView;
  }
  const { table, phone }: Props = $props();

  const { game, board, names } = $derived(table.view);
  const { cues, round } = $derived(sceneIn(game));
  const { self, cue, transfer, mayPay } = $derived(phone);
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
    table.press((own) => own.pay(payee, isFree && isStepwise ? 'after each step' : 'nowhere'));
  const setSkew = (skew: number) => table.press((own) => (own.skew = skew));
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
  {#if cues.length === 0}
    <div class="pay">
      <button class="primary" type="button" disabled={!mayPay} onclick={pay}>
        <Text value="Pay {amount} to" />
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
  {:else if !cue}
    <p class="soft">Others pay in this step. Watch the banks.</p>
  {:else if hasPaid && !transfer}
    <p>You have had your turn. The reload ended your teller.</p>
  {:else if cue !== cues[0]}
    {#if !transfer}<p>
        <Text value="Your phone pays by itself, right after {names[game.cast[0]]}." />
      </p>{/if}
  {:else if !transfer}
    <button
      class="primary"
      type="button"
      disabled={!mayPay}
      onclick={() => table.press((own) => own.payOnCue())}
    >
      <span>
        <Text value="Pay {amount} to" />
        <span translate="no">{names[game.cast[cue.payee] ?? 0]}</span>
      </span>
    </button>
  {/if}
  {#if cues.length === 0 || cue}
    <ol aria-label="Steps of your transfer">
      {#each lampsOf(transfer) as { word, state }, i (i)}
        <li data-state={state}>
          <i></i><Text value={word} /><span class="unseen"><Text value=": {state}" /></span>
        </li>
      {/each}
    </ol>
    <p role="status"><Text value={transfer ? transferSentence(transfer, names) : ''} /></p>
  {/if}
  {#if transfer && !transfer.hasEnded && (isFree || transfer.isStopped)}
    <div class="wrap">
      {#if isFree && transfer.isStopped}
        <button class="primary" type="button" onclick={() => table.press((own) => own.goOn())}>
          Next step
        </button>
      {/if}
      <button
        class:primary={!isFree}
        type="button"
        onclick={() => table.press((own) => own.walkAway())}
      >
        Walk away
      </button>
    </div>
  {/if}
  {#if isFree || cue?.skew}<ClockDial {phone} onSkew={isFree ? setSkew : null} />{/if}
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
