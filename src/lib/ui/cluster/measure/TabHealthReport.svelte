<script lang="ts">
  import type { TabHealth } from './tab-health.ts';
  import type { SignalingView } from '#ui/cluster/status/signaling-view.ts';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { linkTones, describeLink } from '#ui/cluster/model/link-text.ts';
  import { describeTabLag } from '#ui/cluster/model/slowness-text.ts';

  /** Shows this tab's diagnostics: signaling, storage, links and rejected messages. */
  interface Props {
    readonly vitals: TabHealth;
    readonly seats: readonly SeatView[];
    readonly signaling: SignalingView;
  }
  const { vitals, seats, signaling }: Props = $props();

  /** Chromium refuses the 500th connection of a page. From this number on, the report advises a reload. */
  const connectionsMany = 350;

  const linked = $derived(seats.flatMap((seat) => (seat.link ? [{ seat, link: seat.link }] : [])));
  const own = $derived(seats.find((seat) => seat.mine));
  const refused = $derived(vitals.refusedByPeer.filter((peer) => peer.count > 0));
</script>

<div class="stack loose">
  <dl class="facts number">
    <dt>Server</dt>
    <dd><Text value={signaling.text === '' ? signaling.state : signaling.text} /></dd>
    {#if own?.lag}
      <dt>This tab</dt>
      <dd><Text value={describeTabLag(own.lag)} /></dd>
    {/if}
    <dt>Disk</dt>
    <dd>
      <Text
        value={
          vitals.storage === 'persisted' ? 'kept' : 'the browser may clear it when space runs short'
        }
      />
    </dd>
    <dt>Connections made</dt>
    <dd class={{ 'tone-unknown': vitals.connections >= connectionsMany }}>
      <Text
        value="{vitals.connections} of
        500{vitals.connections >= connectionsMany ? ': reload this page soon' : ''}"
      />
    </dd>
    <dt>Steps not shown</dt>
    <dd class={{ 'tone-unknown': vitals.traceGaps > 0 }}><Text value={vitals.traceGaps} /></dd>
  </dl>

  <section>
    <h4>Links</h4>
    {#if linked.length === 0}
      <p class="soft">All replicas run in this tab.</p>
    {:else}
      <ul>
        {#each linked as { seat, link } (seat.id)}
          <li>
            <strong translate="no">{seat.name}</strong>
            <span class="tone-{linkTones[link.state]}"><Text value={describeLink(link)} /></span>
            <span class="soft small number">
              <Text
                value="{link.sentFrames} out, {link.receivedFrames} in, {link.bufferedBytes} bytes
                waiting, {link.badFrames} bad, connection {link.connections}"
              />
            </span>
          </li>
        {/each}
      </ul>
    {/if}
  </section>

  <section>
    <h4>Refused as malformed, oversized or hostile</h4>
    {#if refused.length === 0}
      <p class="soft">Nothing.</p>
    {:else}
      <ul>
        {#each refused as { peer, count }, i (i)}
          <li>
            <strong><Text value={peer} /></strong>
            <span class="tone-fail number"><Text value={count} /></span>
          </li>
        {/each}
      </ul>
    {/if}
  </section>
</div>

<style>
  h4 {
    margin: 0 0 var(--s1);
    font-size: var(--t-m);
  }

  li {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s3);
    padding: var(--s1) 0;
    border-top: 1px solid var(--line);
  }
</style>
