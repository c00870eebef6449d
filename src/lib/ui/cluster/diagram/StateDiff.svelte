<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { RecordedStep } from '#runtime/replay/recorded-step.ts';
  import { descriptionText } from '#runtime/tab/message-description.ts';
  import { summaryFieldsOf } from '#ui/cluster/protocols/summary-fields.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import type { StepTextContext } from './step-text.ts';

  /** The state of a replica before and after a step. */
  const { step, context }: { readonly step: RecordedStep; readonly context: StepTextContext } =
    $props();
  const room = getRoomProtocol();

  const input = $derived(context.filterText(descriptionText(step.input)));
  const fields = $derived.by(() => {
    const [before, after] = [step.before, step.after].map((summary) =>
      summaryFieldsOf(context.filterText(summary), room.screen, context),
    );
    const labels = [...new Set([...(before ?? []), ...(after ?? [])].map(({ label }) => label))];
    return labels.map((label) => {
      const [was, is] = [before, after].map(
        (all) => all?.find((fact) => fact.label === label)?.value ?? '–',
      );
      return { label, was, is };
    });
  });
</script>

{#if input !== ''}
  <p class="small"><Text value={input} /></p>
{/if}
<table class="small ruled" translate="no">
  <thead>
    <tr>
      <td></td>
      <th scope="col">before</th>
      <th scope="col">after</th>
    </tr>
  </thead>
  <tbody>
    {#each fields as { label, was, is } (label)}
      <tr class={{ changed: was !== is }}>
        <th scope="row">{label}</th>
        <td>{was}</td>
        <td>{was === is ? 'the same' : is}</td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
  th,
  td {
    padding: 3px 6px 3px 0;
    font-weight: var(--regular);
    vertical-align: top;
  }

  th[scope='row'] {
    color: var(--ink-soft);
  }

  .changed td:last-child {
    font-weight: var(--bold);
  }

  tr:not(.changed) td {
    color: var(--ink-faint);
  }
</style>
