<script lang="ts">
  import type { SceneBanks } from '#features/banks/panel-schema.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import Cell from '#ui/cluster/scene/Cell.svelte';
  import type { PanelContext } from '#ui/cluster/scene/panels/panel-sizes.ts';
  import { banksFormOf } from './panel-layout.ts';

  /** Draws each account as a stack of coins, with a padlock if it is locked. An optional row below sums them. */
  const { panel, context }: { readonly panel: SceneBanks; readonly context: PanelContext } =
    $props();
  const { banks, count } = $derived(panel);
  const form = $derived(banksFormOf(panel, context));

  const openLockIcon = 'M4 11h12v9H4zM13 11V7a3.5 3.5 0 0 1 7 0v2';
  const coinValue = 10;
  const coinsMax = 20;
  const coinsOf = (balance: number | null): number =>
    Math.max(0, Math.min(coinsMax, Math.round((balance ?? 0) / coinValue)));
</script>

<div class="banks {form}">
  {#each banks as { name, note, accounts, records }, b (b)}
    <div class="bank">
      <b class="across"><Text value={name} /></b>
      <small class="across"><Text value={note} /></small>
      {#each accounts as { name, balance, isHeld, freedBy }, i (i)}
        <div class={['account', { held: isHeld, freed: freedBy }]}>
          <b class="owner" translate="no">{name}</b>
          <span class="coins">
            {#each { length: coinsOf(balance) }}<i></i>{/each}
          </span>
          {#if isHeld}
            <span class="lock"><Icon name="lock" /><Text value="blocked" /></span>
          {:else if freedBy}
            <span class="lock">
              <Icon path={openLockIcon} /><Text
                value={form === 'lines' ? 'freed' : `freed by ${freedBy}`}
              />
            </span>
          {/if}
          <b class="balance"><Text value={balance ?? '?'} /></b>
        </div>
      {/each}
      {#each accounts as { transfer }, i (i)}
        <div class="transfer">
          {#if transfer}<Cell cell={form === 'lines' ? { ...transfer, note: '' } : transfer} />{/if}
        </div>
      {/each}
      {#each records as cell, i (i)}
        <div class="across"><Cell {cell} /></div>
      {/each}
    </div>
  {/each}
  {#if count}
    {#each banks as { accounts }, b (b)}
      <div class="reads">
        {#each accounts as { read, balance }, i (i)}
          <Cell
            cell={
              read === null
                ? { text: '?', state: 'missing' }
                : {
                    text: `read ${read}`,
                    state: 'plain',
                    isMarked: count.sum.state === 'fault' && read !== balance,
                  }
            }
          />
        {/each}
      </div>
    {/each}
    <div class="sum across">
      <b><Text value="{count.label}:" /></b><span><Cell cell={count.sum} /></span>
    </div>
  {/if}
</div>

<style>
  .banks,
  .bank,
  .reads {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 0.3em 0.4em;
    text-align: center;
  }

  .banks {
    column-gap: 0.8em;
  }

  .stacked,
  .lines {
    grid-template-columns: minmax(0, 1fr);
  }

  .bank {
    align-content: start;
    padding: 0.3em;
    border: 0.1em solid var(--line-strong);
    border-radius: 0.4em;
  }

  .across {
    grid-column: 1 / -1;
  }

  small {
    margin-top: -0.4em;
    font-size: 0.8em;
    color: var(--ink-soft);
  }

  .account {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    padding: 0.1em;
    border: 0.12em solid transparent;
    border-radius: 0.3em;
  }

  .held {
    background: var(--unknown-wash);
    border-color: var(--unknown);
  }

  /* As high as a cell with a note, so that nothing moves when a payment begins. */
  .transfer {
    min-height: 2.52em;
  }

  .owner {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .coins,
  .lock {
    display: flex;
    grid-area: 2 / 1;
    flex-direction: column-reverse;
    align-items: center;
    height: 1.9em;
  }

  .coins i {
    flex: 0 1 0.17em;
    width: 2.6em;
    background: var(--term-5);
    border: 0.03em solid var(--unknown);
    border-radius: 0.13em;
  }

  .held .coins,
  .freed .coins {
    visibility: hidden;
  }

  .lock {
    flex-direction: row;
    justify-content: center;
    font-weight: var(--bold);
    color: var(--unknown);

    :global(svg) {
      width: 1.4em;
      height: 1.4em;
    }
  }

  .freed {
    background: var(--ok-wash);
    border-color: var(--ok);

    .lock {
      justify-content: center;
      overflow: hidden;
      line-height: 0.95;
      color: var(--ok);
    }
  }

  .balance {
    font-size: 1.3em;
  }

  .lines {
    .bank {
      grid-template-columns: minmax(0, 1fr) 6.3em;
      grid-auto-flow: dense;
    }

    .account {
      display: flex;
      grid-column: 1;
      justify-content: space-between;
      padding-inline: 0.3em;
    }

    .lock {
      flex: none;
      height: 1.15em;
    }

    .balance {
      font-size: 1em;
    }

    .transfer {
      min-height: 0;
    }

    small,
    .coins,
    .lock + .balance {
      display: none;
    }
  }

  .reads {
    padding-inline: 0.4em;
  }

  .sum {
    display: flex;
    gap: 0.5em;
    align-items: center;
    justify-content: center;
    margin-top: 0.2em;
  }

  .sum span {
    font-size: 1.3em;
    white-space: nowrap;
  }
</style>
