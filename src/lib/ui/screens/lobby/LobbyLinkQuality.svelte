<script lang="ts">
  import { clusterTiming, type MeasuredPace } from '#protocols/shared/contract/timing.ts';
  import { protocolNamed } from '#protocols/registry.ts';
  import Disclosure from '#ui/base/kit/layout/Disclosure.svelte';
  import ScrollRegion from '#ui/base/kit/layout/ScrollRegion.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
  import type { LobbyMember } from '#ui/cluster/model/members.ts';
  import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
  import {
    deviceTableCells,
    deviceWarnings,
    describePairLinkQuality,
    proposedTimingProfile,
    linkVerdictOf,
    worstPairsFirst,
    type PairLinkQuality,
  } from './link-quality.ts';
  import RoundTripMatrix from './RoundTripMatrix.svelte';

  /** Shows the quality of the links between the devices, advice for problems, and a suitable timing profile. */
  interface Props {
    readonly header: RoomHeader;
    readonly members: readonly LobbyMember[];
    readonly pairs: readonly PairLinkQuality[];
    readonly seats: number;
    readonly onAdopt: (profile: MeasuredPace) => void;
  }
  const { header, members, pairs, seats, onAdopt }: Props = $props();

  /** The most members for which the full table fits a phone. With more, the worst pairs are listed instead. */
  const tableMax = 7;
  const worstShown = 5;

  const verdict = $derived(linkVerdictOf(pairs));
  const notes = $derived(deviceWarnings(members));
  const worst = $derived(worstPairsFirst(pairs).slice(0, worstShown));
  const proposal = $derived(proposedTimingProfile(pairs));
  const describeTiming = $derived(protocolUiOf(header.protocol).terms.timeoutsText);
  const adopted = $derived(
    typeof header.profile !== 'string' && header.profile.tripMs === proposal?.tripMs,
  );
</script>

<section class="stack" aria-label="Network between these devices">
  <p role="status">
    <span class="tone-{verdict.tone}"><Text value={verdict.text} /></span>
    <Text value={verdict.remedy} />
  </p>
  {#each notes as note (note)}
    <p class="small soft"><Text value={note} /></p>
  {/each}

  {#if members.length <= tableMax}
    <RoundTripMatrix {members} {pairs} />
  {:else}
    <ol aria-label="The worst pairs" class="number">
      {#each worst as pair (pair.a.id + pair.b.id)}
        <li>
          <strong><Text value="{pair.a.name} – {pair.b.name}" /></strong>
          <span class="tone-{pair.tone}"><Text value={describePairLinkQuality(pair)} /></span>
        </li>
      {/each}
    </ol>
    <Disclosure title="All {pairs.length} pairs">
      <RoundTripMatrix {members} {pairs} />
    </Disclosure>
  {/if}
  <Disclosure title="What each device can do">
    <ScrollRegion role="group" label="Devices">
      <table class="small">
        <thead>
          <tr>
            <th scope="col">Device</th>
            <th scope="col"><Text value="WebRTC" /></th>
            <th scope="col">Addresses</th>
            <th scope="col">Late</th>
            <th scope="col">Storage</th>
          </tr>
        </thead>
        <tbody>
          {#each members as member (member.id)}
            {const cells = $derived(deviceTableCells(member))}
            <tr>
              <th translate="no" scope="row">{member.name}</th>
              <td class={{ 'tone-fail': cells.webRtc === 'no' }}><Text value={cells.webRtc} /></td>
              <td><Text value={cells.addresses} /></td>
              <td class="number"><Text value={cells.late} /></td>
              <td><Text value={cells.storage} /></td>
            </tr>
          {/each}
        </tbody>
      </table>
    </ScrollRegion>
  </Disclosure>

  {#if proposal !== null && header.facilitator}
    <div class="proposal row wrap spread">
      <p class="small number">
        <strong>Measured timeouts.</strong>
        <Text
          value={describeTiming(
            clusterTiming(proposal, protocolNamed(header.protocol), seats),
            header.switches,
          )}
        />
      </p>
      <button type="button" disabled={adopted} onclick={() => onAdopt(proposal)}>
        <Text value={adopted ? 'In use' : 'Use these timeouts'} />
      </button>
    </div>
  {/if}
</section>

<style>
  p span {
    font-weight: var(--semibold);
  }

  li {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s2);
    padding: var(--s1) 0;
    border-top: 1px solid var(--line);
  }

  section :global(.toggle) {
    font-size: var(--t-s);
  }

  th,
  td {
    padding: 2px var(--s2) 2px 0;
    vertical-align: top;
    white-space: nowrap;
  }

  .proposal {
    padding: var(--s2) var(--s3);
    background: var(--raised);
    border: 1px solid var(--line);
    border-radius: var(--radius);
  }

  .proposal p {
    flex: 1 1 14em;
  }
</style>
