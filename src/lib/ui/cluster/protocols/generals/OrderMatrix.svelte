<script lang="ts">
  import { orderName } from '#protocols/generals/events.ts';
  import { settingOf } from '#protocols/generals/setting.ts';
  import { detailOf } from '#protocols/generals/summary.ts';
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import ScrollRegion from '#ui/base/kit/layout/ScrollRegion.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { highestCorroboratedNumber } from '#runtime/membership/corroboration.ts';
  import { startedInstancesOf, lastShownInstance } from '#ui/cluster/model/consensus-instances.ts';
  import type { ProtocolDetailProps } from '#ui/cluster/protocols/protocol-ui.ts';
  import ReplicaTable from '#ui/cluster/protocols/ReplicaTable.svelte';
  import RelayPaths from './RelayPaths.svelte';
  import { describeSynchronyAssumption, orderLabel } from './order-text.ts';

  /** A table of the newest instance: a row for each lieutenant, and a column for each general who sends to it. */
  const { seats, switches, Explained }: ProtocolDetailProps = $props();
  const { isSigned, m } = $derived(settingOf(switches));
  const names = $derived(seats.map(({ name }) => name));
  const columns = $derived([
    ...names.map((name, i) => ({ above: i === 0 ? 'from' : 'through', name })),
    { above: 'so it', name: 'decides' },
  ]);
  const details = $derived(seats.map(({ summary }) => detailOf(summary)));
  const last = $derived(lastShownInstance(seats));
  const instance = $derived(
    Math.max(0, ...details.map((one) => one.instance).filter((number) => number <= last)),
  );
  const delayTicks = $derived(
    highestCorroboratedNumber(seats, ({ summary }) => detailOf(summary).delayTicks) ?? 0,
  );
  const rows = $derived(
    seats.slice(1).map((seat) => ({
      seat,
      heard: detailOf(seat.summary).instance === instance ? detailOf(seat.summary).heard : [],
      decision:
        startedInstancesOf(seat.summary).find((one) => one.instance === instance)?.decision ?? null,
    })),
  );
</script>

<!-- The wrapper keeps a full panel from shrinking the table's height. -->
<div>
  <ScrollRegion label="Who heard what">
    <ReplicaTable translate="no" {columns} isCentred>
      {#each rows as { seat, heard, decision } (seat.id)}
        <tr>
          <th scope="row">
            {seat.name}{#if seat.liar}<span class="tone-fail">, lies</span>{/if}
          </th>
          {#each names as _, i (i)}
            {const path = $derived(i === 0 ? '0' : `0${i}`)}
            {const through = $derived(
              heard.filter((one) => (isSigned ? one.path.endsWith(`${i}`) : one.path === path)),
            )}
            {const deeper = $derived(heard.filter((one) => one.path.slice(0, -1) === path))}
            <td class={{ own: i === seat.index }}>
              {#each through as one, at (at)}
                <span
                  class={['order', orderLabel(one), { hearsay: i > 0 }]}
                  style:--round={eraColour(one.path.length, 1)}
                >
                  {orderLabel(one)}
                </span>
              {/each}
              {#if !isSigned && i > 0 && deeper.length > 0}
                <RelayPaths heard={deeper} {names} />
              {/if}
            </td>
          {/each}
          <td><b>{decision === null ? '…' : orderName(decision)}</b></td>
        </tr>
      {/each}
    </ReplicaTable>
  </ScrollRegion>
</div>
<p class="small">
  <Explained
    text={
      isSigned
        ? 'A lieutenant keeps each signed order once. It obeys if it has exactly one, and otherwise retreats.'
        : `A lieutenant follows the majority of its row. On a tie it retreats.${m > 1 ? ' The squares are what others heard from that general; their majority corrects the word above.' : ''}`
    }
  />
</p>
<p class="small soft"><Text value={describeSynchronyAssumption(delayTicks)} /></p>

<style>
  p {
    margin-top: var(--s1);
  }

  tr {
    height: 2.8em;
  }

  .own {
    background: repeating-linear-gradient(135deg, var(--line) 0 1px, transparent 1px 7px);
  }

  .order {
    display: block;
    margin-bottom: 1px;
    padding: 1px 2px;
    font-weight: var(--semibold);
    border: 1.5px solid var(--ink);
    border-radius: 4px;
  }

  .hearsay {
    border-style: dashed;
  }

  .attack {
    color: var(--on-term);
    background: var(--round);
  }

  .nothing {
    color: var(--unknown);
    border-color: transparent;
  }
</style>
