<script lang="ts">
  import type { BudgetView } from '#ui/cluster/lies/forensics.ts';
  import type { SeatView } from '#ui/cluster/model/seat.ts';
  import { spendingOf } from '#ui/cluster/lies/budget.ts';
  import { whyLiars } from '#ui/cluster/model/reasons.ts';
  import Why from '#ui/base/kit/glossary/Why.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** One box for each fault that the protocol tolerates, filled when the fault occurs, and the same in words. */
  interface Props {
    readonly budget: BudgetView;
    readonly seats: readonly SeatView[];
    /** The title of the protocol. */
    readonly title: string;
  }
  const { budget, seats, title }: Props = $props();
  const spending = $derived(spendingOf(budget, seats, title));
  const boxes = $derived(Math.max(spending.tolerated, spending.spent.length));
</script>

{#if boxes > 0}
  <span
    class="budget number"
    class:past={spending.isPast}
    title="Fault budget: replicas declared faulty by their owners, or not heard. This is no proof against them."
  >
    <span class="boxes" aria-hidden="true">
      {#each { length: boxes } as _, i (i)}
        <i class={spending.spent[i] ?? 'free'} class:over={i >= spending.tolerated}>
          <Text
            value={spending.spent[i] === 'declared' ? '≠' : spending.spent[i] === 'away' ? '×' : ''}
          />
        </i>
      {/each}
    </span>
    <span>
      <Text value={spending.text} />
      <Why about={spending.text} why={whyLiars(budget.f)} />
    </span>
  </span>
{/if}

<style>
  .budget {
    display: inline-flex;
    gap: var(--s1);
    align-items: center;
    font-weight: var(--semibold);
  }

  .past {
    gap: var(--s2);
    padding: 0 6px;
    color: var(--fail);
    background: var(--fail-wash);
    border-radius: 4px;
  }

  .boxes {
    display: inline-flex;
    flex: none;
    gap: 2px;
  }

  i {
    display: grid;
    width: 1.15em;
    height: 1.15em;
    place-items: center;
    font-style: normal;
    font-weight: var(--bold);
    line-height: 1;
    border: 1.5px solid var(--line-strong);
    border-radius: 3px;
  }

  /* Otherwise it would look like a checkbox. */
  .free {
    border-style: dashed;
  }

  .away {
    color: var(--surface);
    background: var(--ink-soft);
    border-color: var(--ink-soft);
  }

  .declared {
    color: var(--surface);
    background: var(--fail);
    border-color: var(--fail);
  }

  .over {
    outline: 1.5px dashed var(--fail);
    outline-offset: 1px;
  }
</style>
