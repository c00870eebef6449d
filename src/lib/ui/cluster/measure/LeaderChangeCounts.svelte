<script lang="ts">
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { formatMessageRate, type LeaderChangeCost } from './message-meter.ts';

  /** The messages of the last leader's change as bars, beside those of a decision and those of earlier epochs. */
  interface Props {
    readonly last: LeaderChangeCost | null;
    readonly earlier: readonly LeaderChangeCost[];
  }
  const { last, earlier }: Props = $props();
  const room = getRoomProtocol();
  const takesTurns = $derived(room.screen.terms.staleLeaderText === null);
  const costs = $derived(last ? [last, ...earlier] : earlier);
  /** All bars have one scale. */
  const most = $derived(
    Math.max(1, ...costs.flatMap(({ all, decision }) => [all, decision?.count ?? 0])),
  );
  const caveats = $derived(new Set(costs.flatMap(({ caveat }) => caveat ?? [])));
</script>

{#snippet bar(title: string, count: number, look: 'change' | 'decision')}
  <div class={look}>
    <dt><Text value={title} /></dt>
    <dd>
      <span class="track"><span class="bar" style:width="{(100 * count) / most}%"></span></span>
      <Text value={look === 'change' ? count : formatMessageRate(count)} />
    </dd>
  </div>
{/snippet}

<section class="stack loose" aria-labelledby="change-title">
  <h3 id="change-title">Messages of a leader’s change</h3>
  {#if !last && takesTurns}
    <p>Leaders take turns, which is no change. Crash the leader, and write until its turn comes.</p>
  {:else if !last}
    <p>No leader has changed in this epoch. Crash the leader, and write.</p>
  {/if}
  {#each costs as cost (cost.title)}
    <div class={['stack tight', { earlier: cost !== last }]}>
      <h4>
        <Text value={cost.title} />
        <span class="small soft"><Text value={cost === last ? cost.era : 'earlier epoch'} /></span>
      </h4>
      <dl class="number">
        {@render bar('last change', cost.all, 'change')}
        {#if cost.decision}{@render bar(cost.decision.title, cost.decision.count, 'decision')}{/if}
      </dl>
      <ul class="number small" aria-label="The change by kind of message" translate="no">
        {#each cost.kinds as { title, count } (title)}
          <li><b>{count}</b> {title}</li>
        {/each}
      </ul>
      {#if cost.doubtedSeats > 0}
        <p class="small soft">
          <Text
            value="Left out: the count of {pluralize(
              cost.doubtedSeats,
              'replica',
            )}, far above the others."
          />
        </p>
      {/if}
    </div>
  {/each}
  {#if costs.length > 0}
    <p class="soft small">
      <Text
        value="A change is all that replicas send from giving up a leader until they work with a new
        one, and what they run again. Writes and heartbeats do not count."
      />
      {#each caveats as caveat (caveat)}<Text value={caveat} />{/each}
    </p>
  {/if}
</section>

<style>
  h4 {
    display: flex;
    justify-content: space-between;
    align-items: baseline;
    gap: var(--s3);
    margin: 0;
    font-weight: var(--semibold);
  }

  h4 span {
    font-weight: var(--regular);
    white-space: nowrap;
  }

  dl,
  dd {
    margin: 0;
  }

  dl div {
    display: grid;
    grid-template-columns: 6rem minmax(0, 1fr);
    align-items: center;
    gap: var(--s2);
  }

  dd {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 3.5rem;
    align-items: center;
    text-align: right;
  }

  .change dd {
    font-size: var(--t-l);
    font-weight: var(--bold);
  }

  .bar {
    display: block;
    min-width: 2px;
    height: 14px;
    background: var(--line-strong);
    border-radius: 3px;
  }

  .change .bar {
    background: var(--ink);
  }

  .earlier .change .bar {
    background: var(--ink-faint);
  }

  ul {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s1);
    margin: 0;
    padding: 0;
    list-style: none;
  }

  li {
    padding: 0 var(--s2);
    background: var(--sunken);
    border-radius: var(--radius);
  }
</style>
