<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { RecordingAccessError, type RecordedStepFinder } from './recorded-steps.ts';
  import { descriptionText } from '#runtime/tab/message-description.ts';
  import type { SpaceTimePoint } from '#ui/cluster/model/events/space-time-chart.ts';
  import { summaryFieldsOf } from '#ui/cluster/protocols/summary-fields.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import type { StepTextContext } from './step-text.ts';

  /** The state of a replica before and after a step, from its recording, which is fetched only on request. */
  interface Props {
    readonly point: SpaceTimePoint;
    readonly context: StepTextContext;
    readonly findStep: RecordedStepFinder;
  }
  const { point, context, findStep }: Props = $props();
  const room = getRoomProtocol();

  let found = $state.raw<ReturnType<RecordedStepFinder> | null>(null);
  const changedFields = (step: NonNullable<Awaited<ReturnType<RecordedStepFinder>>>) => {
    const [before, after] = [step.before, step.after].map((summary) =>
      summaryFieldsOf(summary, room.screen, context),
    );
    const labels = [...new Set([...(before ?? []), ...(after ?? [])].map(({ label }) => label))];
    return labels.map((label) => {
      const [was, is] = [before, after].map(
        (all) => all?.find((fact) => fact.label === label)?.value ?? '–',
      );
      return { label, was, is };
    });
  };
</script>

{#if found === null}
  <button type="button" onclick={() => (found = findStep(point))}>State before and after</button>
{:else}
  {#await found}
    <p class="soft" role="status">Playing its recording up to this step.</p>
  {:then tagged}
    {#if tagged}
      {@const input = context.filterText(descriptionText(tagged.input))}
      {#if input !== ''}<p class="small"><Text value={input} /></p>{/if}
      <table class="small ruled" translate="no">
        <thead>
          <tr><td></td><th scope="col">before</th><th scope="col">after</th></tr>
        </thead>
        <tbody>
          {#each changedFields(context.filterText(tagged)) as { label, was, is } (label)}
            <tr class:changed={was !== is}>
              <th scope="row">{label}</th>
              <td>{was}</td>
              <td>{was === is ? 'the same' : is}</td>
            </tr>
          {/each}
        </tbody>
      </table>
    {:else}
      <p class="soft" role="status">Unknown: nobody here has a recording of this step.</p>
    {/if}
  {:catch error}
    <p class="soft" role="status">
      <Text
        value={error instanceof RecordingAccessError
          ? 'Only a facilitator can read the recording of another replica. Choose a step of your own.'
          : 'Unknown: its recording cannot be read.'}
      />
    </p>
  {/await}
{/if}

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
