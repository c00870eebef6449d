<script lang="ts">
  import type { FaultBudgetView } from '#ui/cluster/lies/evidence/forensics.ts';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import { faultBudgetUsageOf } from '#ui/cluster/lies/fault-budget.ts';
  import { explainFaultTolerance } from '#ui/cluster/model/explanations.ts';
  import WhyButton from '#ui/base/kit/glossary/WhyButton.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** Shows how many of the tolerated faults have occurred, as text and as one box for each fault. */
  interface Props {
    readonly budget: FaultBudgetView;
    readonly seats: readonly SeatView[];
    /** The title of the protocol. */
    readonly title: string;
  }
  const { budget, seats, title }: Props = $props();
  const usage = $derived(faultBudgetUsageOf(budget, seats, title));
  const boxes = $derived(Math.max(usage.tolerated, usage.spent.length));
</script>

{#if boxes > 0}
  <span
    class={['budget number', { past: usage.isPast }]}
    title="Fault budget: replicas declared faulty by their owners, or not reachable. This is no proof against them."
  >
    <span class="boxes" aria-hidden="true">
      {#each { length: boxes } as _, i (i)}
        <i class={[usage.spent[i] ?? 'free', { over: i >= usage.tolerated }]}>
          <Text
            value={usage.spent[i] === 'declared' ? '≠' : usage.spent[i] === 'away' ? '×' : ''}
          />
        </i>
      {/each}
    </span>
    <span>
      <Text value={usage.text} />
      <WhyButton about={usage.text} why={explainFaultTolerance(budget.f)} />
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
    padding: var(--s2) var(--s3);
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

  /* The border is dashed, so that an empty box does not look like a checkbox. */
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
