<script lang="ts">
  import type { LobbyMember } from '#ui/cluster/model/members.ts';
  import {
    formatRoundTrip,
    describePairLinkQuality,
    type PairLinkQuality,
  } from './link-quality.ts';
  import { initialsOf } from '#ui/base/kit/text/names.ts';
  import ScrollRegion from '#ui/base/kit/layout/ScrollRegion.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** A table of the round trips between all pairs, as colours and numbers in ms. */
  interface Props {
    readonly members: readonly LobbyMember[];
    readonly pairs: readonly PairLinkQuality[];
  }
  const { members, pairs }: Props = $props();
  const pairOf = $derived(
    new Map(
      pairs.flatMap((pair) => [
        [pair.a.id + pair.b.id, pair] as const,
        [pair.b.id + pair.a.id, pair] as const,
      ]),
    ),
  );
</script>

<ScrollRegion label="Table of round trips">
  <table>
    <caption class="unseen">
      Round trips between the devices, in milliseconds
    </caption>
    <thead>
      <tr>
        <td></td>
        {#each members as member (member.id)}
          <th scope="col" title={member.name}>
            <span aria-hidden="true"><Text value={initialsOf(member.name)} /></span>
            <span class="unseen" translate="no">{member.name}</span>
          </th>
        {/each}
      </tr>
    </thead>
    <tbody>
      {#each members as row (row.id)}
        <tr>
          <th scope="row"><Text value={row.name} /></th>
          {#each members as column (column.id)}
            {const pair = $derived(pairOf.get(row.id + column.id))}
            {#if pair}
              <td
                class="number wash-{pair.tone}"
                title="{row.name} – {column.name}: {describePairLinkQuality(pair)}"
              >
                <Text value={formatRoundTrip(pair)} />
              </td>
            {:else}
              <td class="self"></td>
            {/if}
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
</ScrollRegion>
{#if pairs.some(({ path }) => path === 'relayed' || path === 'turn')}
  <p class="small soft"><Text value="In ms. R: through the server. T: through a TURN server." /></p>
{/if}

<style>
  table {
    border-collapse: separate;
    border-spacing: 2px;
    font-size: var(--t-s);
    width: auto;
  }

  th {
    max-width: 7em;
    padding: 0 var(--s1);
    overflow: hidden;
    font-weight: var(--semibold);
    white-space: nowrap;
    text-overflow: ellipsis;
    text-align: center;
  }

  th[scope='row'] {
    position: sticky;
    left: 0;
    background: var(--surface);
    text-align: left;
  }

  td {
    min-width: 38px;
    height: 28px;
    padding: 0 var(--s1);
    border-radius: 4px;
    text-align: center;
    white-space: nowrap;
  }

  .wash-unknown,
  .wash-fail {
    font-weight: var(--semibold);
  }

  .self {
    background: var(--sunken);
  }
</style>
