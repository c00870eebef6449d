<script lang="ts">
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import { summaryFieldsOf } from '#ui/cluster/protocols/summary-fields.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import { describeLinkFault, linkTones, describeLink } from '#ui/cluster/model/link-text.ts';
  import { replicaConditionLabels, deviceFaultTexts } from '#ui/cluster/model/seat-text.ts';
  import { describeTabLag, describeSlowness } from '#ui/cluster/model/slowness-text.ts';
  import { formatDuration } from '#ui/base/kit/text/durations.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** Everything that this screen knows about one replica. */
  interface Props {
    readonly seat: SeatView;
    readonly seats: readonly SeatView[];
    readonly quorum: number;
  }
  const { seat, seats, quorum }: Props = $props();

  const room = getRoomProtocol();
  const terms = $derived(room.screen.terms);
  const names = $derived(new Map(seats.map((other) => [other.id, other.name])));
  const nameOf = (id: ReplicaId) => names.get(id) ?? id.slice(0, 8);
  const summary = $derived(seat.summary);
  const facts = $derived(summary ? summaryFieldsOf(summary, room.screen, { quorum, nameOf }) : []);
  const match = $derived(
    seats.flatMap((other) => {
      const index = summary?.match[other.id];
      return index === undefined ? [] : [{ id: other.id, name: other.name, index }];
    }),
  );
  const faults = $derived(
    seat.faults
      .map((fault) => ({ ...fault, words: describeLinkFault(fault) }))
      .filter((fault) => fault.words !== ''),
  );
  const heard = $derived.by(() => {
    if (seat.isUnrecorded) return `Its role, ${terms.era} and log were not recorded.`;
    if (seat.mine) return 'This is your own replica.';
    if (seat.slow) return describeSlowness(seat.slow);
    if (seat.heardAgoMs === null) return 'There is no news of it yet.';
    const since = `Its last news came ${formatDuration(seat.heardAgoMs)} ago.`;
    return seat.stale ? `${since} This is its last known state.` : since;
  });
</script>

<div class="stack loose" role="group" aria-label="About {seat.name}">
  <p class={{ 'tone-unknown': seat.stale || seat.slow !== null }}><Text value={heard} /></p>
  {#if seat.bot !== ''}
    <p><Text value="Nobody took this seat. It is held by {seat.bot}." /></p>
  {/if}
  {#if summary?.assumptionBroken}
    <p class="tone-fail">
      <strong>Stopped voting.</strong>
      <Text value="Its replica says: “{summary.assumptionBroken}”" />
    </p>
  {/if}

  <dl class="facts number">
    <dt>Condition</dt>
    <dd>
      <Text
        value={[replicaConditionLabels[seat.condition], ...deviceFaultTexts(seat)].join(', ')}
      />
    </dd>
    {#if seat.lag !== null}
      <dt>Tab</dt>
      <dd><Text value={describeTabLag(seat.lag)} /></dd>
    {/if}
    {#if seat.delay}
      <dt>Timeouts</dt>
      <dd><Text value="{seat.delay.stretch} times as long as usual" /></dd>
    {/if}
    {#if seat.link !== null}
      <dt>Link from here</dt>
      <dd class="tone-{linkTones[seat.link.state]}"><Text value={describeLink(seat.link)} /></dd>
    {/if}
    {#if summary}
      {#each facts as { label, value, era } (label)}
        <dt><Explained text={label} /></dt>
        <dd>
          {#if era === undefined}
            <Explained text={value} />
          {:else}
            <span class="term" style:background={eraColour(era, terms.firstEra)}>
              <Text {value} />
            </span>
          {/if}
        </dd>
      {/each}
    {/if}
  </dl>

  {#if match.length > 0}
    <section>
      <h3>What the others hold, as far as it knows</h3>
      <ul class="match number">
        {#each match as other (other.id)}
          <li>
            <span class="soft"><Text value={other.name} /></span>
            <Text value="to {terms.entry} {other.index}" />
          </li>
        {/each}
      </ul>
    </section>
  {/if}

  <section>
    <h3>Faults on its own links</h3>
    {#if faults.length === 0}
      <p class="soft">None declared.</p>
    {:else}
      <ul class="match">
        {#each faults as fault (fault.peer)}
          <li>
            <span><Text value="To {nameOf(fault.peer)}" /></span>
            <span class="tone-fail"><Text value={fault.words} /></span>
          </li>
        {/each}
      </ul>
    {/if}
  </section>
  <p class="small soft"><Text value="Replica" /> <code translate="no">{seat.id}</code></p>
</div>

<style>
  div {
    grid-template-columns: minmax(0, 1fr);
  }

  dd {
    font-weight: var(--semibold);
  }

  .term {
    padding: 0 8px;
    color: var(--on-term);
    border-radius: 4px;
  }

  h3 {
    margin-bottom: var(--s1);
    font-size: var(--t-m);
  }

  .match {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(190px, 1fr));
    gap: 2px var(--s4);
  }

  .match li {
    display: flex;
    gap: var(--s2);
  }
</style>
