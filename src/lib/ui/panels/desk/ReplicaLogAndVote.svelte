<script lang="ts">
  import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { batchText } from '#ui/cluster/model/batch-text.ts';
  import { committedIndexOf, type SeatView } from '#runtime/cluster/seat-view.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { describeLogProgress } from '#ui/cluster/model/seat-text.ts';

  /** Shows the end of the log and the vote of the desk's replica, so that a person sees the effect of each step by hand. */
  interface Props {
    readonly summary: ReplicaSummary;
    readonly seats: readonly SeatView[];
  }
  const { summary, seats }: Props = $props();
  const room = getRoomProtocol();
  const terms = $derived(room.screen.terms);
  const vote = $derived(seats.find(({ id }) => id === summary.votedFor)?.name ?? 'still free');
</script>

<p class="small soft number">
  {#each summary.log.slice(-4) as { index, term, batch } (index)}
    <b
      class={{ open: index > committedIndexOf(summary) }}
      style:background={eraColour(term, terms.firstEra)}
      title={batchText(batch)}
      aria-hidden="true"
    >
      <Text value={terms.eraLabel(term)} />
    </b>
  {/each}
  <Text value={describeLogProgress(summary, terms)} />
</p>
{#if terms.votedForLabel !== null}
  <p class="small soft number">
    <Text value="Vote in {terms.era} {summary.term}:" /> <strong><Text value={vote} /></strong>
  </p>
{/if}

<style>
  p {
    margin-top: var(--s1);
  }

  b {
    display: inline-block;
    margin-right: 3px;
    padding: 0 6px;
    color: var(--on-term);
    border: 1px solid var(--ink);
    border-radius: 4px;
  }

  .open {
    border-style: dashed;
  }
</style>
