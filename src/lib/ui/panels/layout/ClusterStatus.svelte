<script lang="ts">
  import type { Snippet } from 'svelte';
  import { protocolNamed } from '#protocols/registry.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { countActiveLiars, spareFaultVerb } from '#ui/cluster/lies/fault-budget.ts';
  import {
    describeFaultMargin,
    describeQuorumCounts,
    quorumCountsOf,
  } from '#ui/cluster/status/status-text.ts';
  import type { ShownMoment } from '#ui/cluster/time/stage-history.ts';

  /**
   * The cluster's status in the top bar: `PBFT · 3 of 4 needed · no more may fail or lie`. A phone shows only the
   * protocol.
   */
  interface Props {
    readonly moment: Pick<ShownMoment, 'header' | 'seats' | 'forensics'>;
    /** Extra status items, as `li` elements. */
    readonly children?: Snippet;
  }
  const { moment, children }: Props = $props();
  const { header, seats, forensics } = $derived(moment);
  const { title, terms } = $derived(protocolNamed(header.protocol));
  const counts = $derived(quorumCountsOf(seats, header.quorum));
  const margin = $derived(
    describeFaultMargin(
      { ...counts, switches: header.switches },
      terms,
      forensics ? countActiveLiars(forensics.budget, seats) : 0,
      spareFaultVerb(seats, terms),
    ),
  );
  // Whether any link is cut. The count of tolerated faults may then be too high, so only a lost quorum is shown.
  const isCut = $derived(seats.some(({ faults }) => faults.some(({ cut }) => cut)));
</script>

<ul class="small soft number" aria-label="Status">
  <li><strong translate="no">{title}</strong></li>
  <li class="count-of">
    <span aria-hidden="true"><Text value="{counts.quorum} of {counts.voters} needed" /></span>
    <span class="unseen"><Text value={describeQuorumCounts(counts)} /></span>
  </li>
  {#if !isCut || margin.tone === 'fail'}
    <li class="count-of margin tone-{margin.tone}"><Text value={margin.text} /></li>
  {/if}
  {@render children?.()}
</ul>

<style>
  ul {
    position: relative;
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.4em;
    min-width: 0;
    max-height: calc(var(--status-lines, 2) * 1.3em);
    overflow: hidden;
    line-height: 1.3;
  }

  ul > :global(li:not(:first-child))::before {
    margin-right: 0.4em;
    color: var(--ink-soft);
    font-weight: var(--regular);
    content: '·';
  }

  .margin {
    font-weight: var(--semibold);
  }

  @media (--phone-upright) {
    ul {
      font-size: var(--t-xs);
    }

    .count-of {
      display: none;
    }
  }
</style>
