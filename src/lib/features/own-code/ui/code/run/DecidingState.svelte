<script lang="ts">
  import type { TracedDecision } from '#features/own-code/judge/run-trace.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { RunFrame } from './frames.ts';
  import { describeOrigin, stateBefore } from './variables.ts';
  import VariableValue from './VariableValue.svelte';

  /** The line that a failure depends on, the variables that it used, and the steps in which they got their values. */
  interface Props {
    readonly decision: TracedDecision;
    /** The step in which the line ran. */
    readonly frame: RunFrame;
    /** The text of the line. */
    readonly code: string;
    readonly onShow: (number: number) => void;
  }
  const { decision, frame, code, onShow }: Props = $props();
  const { replica, line } = $derived(decision);

  const variables = $derived(
    decision.variables.flatMap((name) => frame.variables?.get(replica)?.get(name) ?? []),
  );
  const term = $derived(frame.step.replicas[replica - 1]?.term ?? 0);
  const when = $derived(frame.number > 0 ? `in step ${frame.number}` : 'at the start');
</script>

<div class="deciding" role="group" aria-label="What the failure depends on">
  <p>
    <button class="tone-fail first" type="button" onclick={() => onShow(frame.number)}>
      <Text value="Look at line {line} first." />
    </button>
    <Text value="S{replica} ran it {when}{variables.length > 0 ? ', and used:' : '.'}" />
  </p>
  <code class="ellipsis" translate="no">{code}</code>
  {#each variables as variable (variable.name)}
    {const origin = $derived(stateBefore(variable, frame.number))}
    <p>
      <VariableValue {variable} step={frame.number} />
      {#if origin && origin.step > 0}
        <button type="button" onclick={() => onShow(origin.step)}>
          <Text value={describeOrigin(origin, variable, term)} />
        </button>
      {:else if origin === variable}
        <span class="soft">unchanged since the start</span>
      {/if}
    </p>
  {/each}
</div>

<style>
  .deciding {
    --name-weight: var(--bold);

    display: grid;
    grid-template-columns: minmax(0, 1fr);
    max-height: 13rem;
    padding: var(--s1) var(--s3);
    overflow: auto;
    font-size: var(--t-s);
    line-height: 1.3;
    border-bottom: 1px solid var(--line);
    box-shadow: inset 3px 0 var(--fail);
  }

  p {
    display: flex;
    flex-wrap: wrap;
    column-gap: var(--s2);
    align-items: baseline;
  }

  button {
    min-height: 24px;
    padding: 0;
    font-size: inherit;
    font-weight: var(--regular);
    text-align: left;
    text-decoration: underline;
    background: none;
    border: 0;
  }

  .first {
    font-weight: var(--bold);
  }

  /* In the wide layout, hide the quoted line: the editor beside the run already shows it, and height is scarce. */
  @media (min-width: 1000px) and (--not-phone) {
    code {
      display: none;
    }

    .deciding {
      max-height: 9rem;
    }
  }
</style>
