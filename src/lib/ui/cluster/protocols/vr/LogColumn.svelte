<script lang="ts">
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { CandidateLog } from './log-comparison.ts';
  import { batchText } from '#ui/cluster/model/batch-text.ts';
  import type { ValueLabel } from '#ui/cluster/model/value-labels.ts';

  /** The last operations of one log. The border is solid if its replica knew that the operation is committed. */
  interface Props {
    readonly log: NonNullable<CandidateLog['log']>;
    readonly values: ReadonlyMap<string, ValueLabel>;
  }
  const { log, values }: Props = $props();
  const first = $derived(log.tail[0]?.index ?? log.op + 1);
  const last = $derived(log.tail.at(-1)?.index ?? log.op);
</script>

{#if first > 1 || log.op === 0}
  <p>
    <Text value={log.op === 0 ? 'empty' : `1 to ${first - 1} …`} />
  </p>
{/if}
<ol>
  {#each log.tail as entry, i (i)}
    {const isCommitted = $derived(entry.index <= log.commit)}
    {const value = $derived(values.get(batchText(entry.batch)))}
    <li
      class={{ committed: isCommitted }}
      title="Operation {entry.index}: {batchText(entry.batch)}"
    >
      <b style:background={eraColour(entry.term, 0)}><i>v</i><Text value={entry.term} /></b>
      <span class="value" translate="no" style:background={value?.colour}>{value?.name}</span>
      <span class="unseen"><Text value={isCommitted ? 'committed' : 'not committed'} /></span>
    </li>
  {/each}
</ol>
{#if last < log.op}
  <p><Text value="… to {log.op}" /></p>
{/if}

<style>
  p {
    color: var(--ink-soft);
  }

  ol {
    container-type: inline-size;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 2px;
  }

  li {
    position: relative;
    display: flex;
    flex-wrap: wrap;
    overflow: hidden;
    border: 1.5px dashed var(--line-strong);
    border-radius: 4px;
    color: var(--on-term);
    line-height: 1.6;
  }

  .committed {
    border: 1.5px solid var(--ink-soft);
  }

  b {
    padding: 0 2px;
  }

  .value {
    flex: 1 1 auto;
  }

  i {
    font-style: normal;
  }

  @container (max-width: 70px) {
    i {
      display: none;
    }
  }
</style>
