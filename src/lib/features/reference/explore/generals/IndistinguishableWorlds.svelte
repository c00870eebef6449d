<script lang="ts">
  import { isSame } from '#protocols/shared/kit/same.ts';
  import { generalNames, type GeneralsCase } from './simulations.ts';
  import ReceivedOrders from '#ui/cluster/protocols/generals/ReceivedOrders.svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** Shows two executions side by side. A line crosses both: the visitor's general can observe only the part below it. */
  const { worlds, isSigned }: { worlds: readonly GeneralsCase[]; isSigned: boolean } = $props();
  const lookAlike = $derived(isSame(worlds[0]?.seen ?? [], worlds[1]?.seen ?? []));
</script>

{#snippet general(name: string, liar: string)}
  <span class={['general', { liar: name === liar }]}><Text value={name} /></span>
{/snippet}

<div class="worlds">
  {#each worlds as { liar, hidden, seen, isRight, outcome, why }, i (liar)}
    <section aria-label="If {liar} lies" style:grid-column={i + 1}>
      <div class="hidden stack">
        <h2><Text value="If {liar} lies" /></h2>
        {#each hidden as { to, order } (to)}
          <p class="told">
            {@render general('Ana', liar)}
            <span class="arrow">
              <span class="unseen">says</span><b><Text value={order} /></b>
            </span>
            <span class="unseen">to</span>
            {@render general(to, liar)}
          </p>
        {/each}
      </div>
      <div class="seen"><ReceivedOrders heard={seen} names={generalNames} {isSigned} /></div>
      <p class="outcome">
        <strong class="tone-{isRight ? 'ok' : 'fail'}">
          <Icon name={isRight ? 'check' : 'close'} /><Text value={isRight ? 'Right' : 'Wrong'} />
        </strong>
        <strong><Text value={outcome} /></strong>
        <span class="small soft"><Text value={why} /></span>
      </p>
    </section>
  {/each}
  <p class="wall small">
    <span>↑ You cannot see this</span>
    <strong><Text value="↓ You see {lookAlike ? 'the same in both' : 'a difference'}" /></strong>
  </p>
</div>

<style>
  .worlds {
    display: grid;
    grid-template: repeat(4, auto) / repeat(2, minmax(0, 1fr));
    column-gap: 1px;
    overflow: hidden;
    background: var(--line-strong);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-l);
  }

  section {
    display: grid;
    grid-row: 1 / -1;
    grid-template: subgrid / minmax(0, 1fr);
    background: var(--raised);
  }

  section > * {
    padding: var(--s3) clamp(var(--s1), 2vw, var(--s5));
  }

  .hidden {
    background: var(--sunken);
  }

  h2 {
    font-size: var(--t-l);
    text-align: center;
  }

  .told {
    display: flex;
    align-items: center;
  }

  .general {
    display: grid;
    flex: none;
    place-items: center;
    width: clamp(40px, 5vw, 56px);
    aspect-ratio: 1;
    font-size: clamp(var(--t-s), 1.5vw, var(--t-l));
    font-weight: var(--bold);
    background: var(--raised);
    border: 1.5px solid var(--ink);
    border-radius: 50%;
  }

  .liar {
    border: 2.5px dashed var(--ink);
  }

  .arrow {
    display: flex;
    flex: 1;
    align-items: center;
    background: linear-gradient(var(--ink) 0 0) center / 100% 2px no-repeat;
  }

  .arrow::after {
    content: '';
    border: 6px solid transparent;
    border-right: 0;
    border-left: 9px solid var(--ink);
  }

  b {
    margin: auto;
    padding: 0 var(--s1);
    font-size: clamp(var(--t-s), 1.5vw, var(--t-l));
    background: var(--raised);
    border: 1.5px solid var(--ink);
    border-radius: var(--radius);
  }

  .wall {
    display: flex;
    flex-wrap: wrap;
    grid-area: 2 / 1 / 3 / -1;
    gap: 0 var(--s5);
    justify-content: center;
    padding: var(--s1);
    color: var(--surface);
    background: var(--ink);
  }

  .seen {
    grid-row: 3;
  }

  .outcome {
    display: grid;
    grid-row: 4;
    align-content: start;
    line-height: 1.3;
    border-top: 1px solid var(--line);
  }

  .outcome strong {
    display: flex;
    gap: var(--s1);
    align-items: center;
  }
</style>
