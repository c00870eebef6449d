<script lang="ts">
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import LeaderChangeCounts from './LeaderChangeCounts.svelte';
  import {
    type MessageCountsView,
    describeTheoryComparison,
    describeMeasuredCounts,
    formatMessageRate,
  } from './message-meter.ts';

  /** Messages between replicas for each entry or slot: the count in this room, and what theory predicts. */
  interface Props {
    readonly counts: MessageCountsView;
  }
  const { counts }: Props = $props();
  const room = getRoomProtocol();
  const { per } = $derived(counts);
  const labels = $derived({
    ...room.screen.terms,
    ...(per && { entry: per, anEntry: `a ${per}`, entries: `${per}s` }),
  });
  const each = (sent: number) =>
    counts.decisions === 0 ? '–' : formatMessageRate(sent / counts.decisions);
</script>

{#if counts.leaderChanges}<LeaderChangeCounts {...counts.leaderChanges} />{/if}
<section class="stack loose" aria-labelledby="counts-title">
  <h3 id="counts-title"><Text value="Messages per {labels.entry}" /></h3>
  <p class="lead number"><Text value={describeMeasuredCounts(counts, labels)} /></p>
  <p class="number"><Text value={describeTheoryComparison(counts, labels)} /></p>
  <table class="number ruled" translate="no">
    <thead>
      <tr>
        <th scope="col">n = {pluralize(counts.n, 'replica')}</th>
        <th scope="col">measured</th>
        {#each counts.theory as { title } (title)}<th scope="col">{title}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each counts.kinds as { title, count: sent }, i (i)}
        <tr>
          <th scope="row">{title}</th>
          <td>{each(sent)}</td>
          {#each counts.theory as { title: formula, perKind } (formula)}
            <td class="soft">
              {perKind[i] === 0 ? '–' : perKind[i]}
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
    <tfoot>
      <tr>
        <th scope="row">total</th>
        <td>{each(counts.all)}</td>
        {#each counts.theory as { title, text, all } (title)}
          <td>
            <span class="soft formula">{text} =</span>
            {all}
          </td>
        {/each}
      </tr>
    </tfoot>
  </table>
  {#if counts.elsewhere.length > 0}
    <h4 class="small soft">
      <Text value="One decision in other protocols, also with n = {counts.n}" />
    </h4>
    <dl class="number">
      {#each counts.elsewhere as { title, text, all } (title)}
        <div>
          <dt><Text value={title} /></dt>
          <dd>
            <span class="soft formula"><Text value="{text} =" /></span> <Text value={all} />
          </dd>
        </div>
      {/each}
    </dl>
  {/if}
  {#if counts.apart.length > 0}
    <h4 class="small soft">Not in the table, since the epoch began</h4>
  {/if}
  <dl class="number">
    {#each counts.apart as { title, count: sent } (title)}
      <div>
        <dt><Text value={title} /></dt>
        <dd><Text value={sent} /></dd>
      </div>
    {/each}
  </dl>
  <p class="soft small">
    Every replica counts the messages that it really sends to others. Nothing is estimated. Theory
    assumes that all replicas are up, and that none falls behind.
  </p>
</section>

<style>
  .lead {
    font-size: var(--t-l);
    font-weight: var(--bold);
    line-height: 1.3;
  }

  th,
  td {
    padding: var(--s2) var(--s2);
    text-align: right;
  }

  th:first-child {
    padding-left: 0;
    text-align: left;
  }

  td:last-child,
  th:last-child {
    padding-right: 0;
  }

  thead th {
    color: var(--ink-soft);
    font-size: var(--t-s);
    font-weight: var(--semibold);
    vertical-align: bottom;
  }

  tbody th {
    font-weight: var(--regular);
  }

  tbody td:nth-child(2) {
    font-weight: var(--bold);
  }

  tfoot th,
  tfoot td {
    font-weight: var(--bold);
    border-bottom: 0;
  }

  .formula {
    font-weight: var(--regular);
    white-space: nowrap;
  }

  h4 {
    margin: var(--s2) 0 0;
    font-weight: var(--semibold);
  }

  dl {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 330px), 1fr));
    gap: 0 var(--s5);
    margin: 0;
  }

  dl div {
    display: flex;
    justify-content: space-between;
    gap: var(--s3);
    padding: var(--s1) 0;
    border-bottom: 1px solid var(--line);
  }

  dd {
    margin: 0;
    font-weight: var(--semibold);
  }

  @media (--narrow) {
    th,
    td {
      padding-inline: var(--s1);
    }

    th:first-child {
      width: 40%;
    }

    .formula {
      display: block;
      font-size: var(--t-xs);
    }
  }
</style>
