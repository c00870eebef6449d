<script lang="ts">
  import type { TracedMessage } from '#features/own-code/judge/run-trace.ts';
  import { judgeRules } from '#features/own-code/judge/rules.ts';
  import { formatLatency } from '#ui/base/kit/text/durations.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { actingReplicaOf, type RunFrame } from './frames.ts';
  import { formatMessageFields } from './format-values.ts';
  import { formatLineRanges, groupSentMessages } from './step-text.ts';
  import StepVariables from './StepVariables.svelte';

  /** The details of one step: the variables, the messages received and sent, the timers and the console output. */
  const { frame }: { readonly frame: RunFrame } = $props();
  const { cause, lines, prints, replica, replicas, timers } = $derived(frame.step);
  const rule = $derived(
    frame.failure && frame.failure.rule !== 'error' ? judgeRules[frame.failure.rule] : null,
  );
  const sent = $derived(groupSentMessages(frame));
  /** The most sent messages that are listed. A step with a thousand commands sends a thousand different ones. */
  const sentMax = 6;

  const timersText = $derived.by(() => {
    const running = actingReplicaOf(frame).is?.timers ?? [];
    const words = running.map(({ name, leftMs }) => {
      const isSet = timers.some((timer) => timer.name === name);
      return `“${name}” ${isSet ? 'is set to' : 'fires in'} ${formatLatency(leftMs)}`;
    });
    return words.join(', ') || 'None is running.';
  });
</script>

{#snippet fields(message: TracedMessage['message'])}
  <span class="fields mono" translate="no">
    {#each formatMessageFields(message) as field (field)}<span>{field}</span>{/each}
  </span>
{/snippet}

<StepVariables {frame} />
<dl>
  {#if rule}
    <dt class="tone-fail">Rule</dt>
    <dd class="tone-fail">
      <Text value="{rule.text} {rule.section ? `(${rule.section})` : ''}" />
    </dd>
  {/if}
  {#if prints.length > 0}
    <dt>Printed</dt>
    <dd class="mono" translate="no">
      {#each prints as text, i (i)}<p>{text}</p>{/each}
    </dd>
  {/if}
  {#if cause.type === 'timer' && cause.names.length > 0}
    <dt>Waited</dt>
    <dd><Text value={formatLatency(cause.waitedMs)} /></dd>
  {:else if cause.type === 'message'}
    {const { from, message, sentIn } = $derived(cause.arrived)}
    <dt>Got</dt>
    <dd>
      <strong translate="no">{message.type}</strong>
      <Text value="from S{from}, sent in step {sentIn + 1}" />
      {@render fields(message)}
      {#if cause.entriesLeftOff > 0}
        <p class="soft">
          The judge left off later entries, as a leader with smaller batches would.
        </p>
      {/if}
    </dd>
  {/if}
  {#if sent.length > sentMax}
    <dt>Sent</dt>
    <dd class="soft"><Text value="{sent.length} different messages. These are the last:" /></dd>
  {/if}
  {#each sent.slice(-sentMax) as { message, receivers }, i (i)}
    <dt>Sent</dt>
    <dd>
      <strong translate="no">{message.type}</strong>
      <Text value={receivers} />
      {@render fields(message)}
    </dd>
  {/each}
  {#if replica === null}
    {#each replicas as { role, term, leader, committed, timers }, i (i)}
      <dt translate="no">S{i + 1}</dt>
      <dd>
        <Text
          value="{role} in term
          {term}{role === 'follower' && leader !== null ? `, follows S${leader}` : ''}{committed > 0
            ? `, has committed ${committed}`
            : ''}{timers.length === 0 ? ', has no timer' : ''}"
        />
      </dd>
    {/each}
  {:else}
    <dt>Timers</dt>
    <dd><Text value={timersText} /></dd>
    {#if lines.length > 0}
      <dt>Lines</dt>
      <dd><Text value={formatLineRanges(lines)} /></dd>
    {/if}
  {/if}
</dl>

<style>
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--s1) var(--s2);
    align-items: baseline;
    padding: var(--s2) var(--s3);
    font-size: var(--t-s);
    line-height: 1.3;
  }

  dt:not(.tone-fail) {
    color: var(--ink-soft);
  }

  .fields {
    display: flex;
    flex-wrap: wrap;
    column-gap: var(--s3);
  }

  .fields > span {
    min-width: 0;
  }
</style>
