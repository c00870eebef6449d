<script lang="ts">
  import { detailOf } from '#protocols/pbft/summary.ts';
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { ProtocolDetailProps } from '#ui/cluster/protocols/protocol-ui.ts';
  import SlotHeader from './SlotHeader.svelte';
  import { voteStateLabels, voteMatrixOf } from './vote-matrix.ts';
  import VoteMark from './VoteMark.svelte';
  import VoteTable from './VoteTable.svelte';
  import { representativeSeatOf } from '#ui/cluster/model/confirmed-state.ts';

  /** One slot as one replica sees it: who voted, which votes count, and how many are missing. */
  const { seats, wantedSlot, isSaved, Explained }: ProtocolDetailProps = $props();

  const marks = ['none', 'early', 'counted', 'late', 'conflicting'] as const;

  let chosenObserver = $state<string | null>(null);
  /** The slot that the user has selected; `null` follows the first unexecuted slot, or else the newest. */
  let pinned = $derived(wantedSlot ?? null);

  const observers = $derived(seats.filter(({ summary }) => summary && detailOf(summary)));
  const observer = $derived(
    observers.find((seat) => seat.id === chosenObserver) ?? representativeSeatOf(observers),
  );
  const rows = $derived((observer?.summary && detailOf(observer.summary)?.slots) ?? []);
  const current = $derived(rows.find(({ executed }) => !executed) ?? rows.at(-1));
  const slot = $derived(rows.find(({ n }) => n === pinned) ?? current);
  const at = $derived(slot ? rows.indexOf(slot) : -1);
  const matrix = $derived(
    slot && observer?.summary ? voteMatrixOf(slot, observer.summary, seats) : null,
  );
  const colour = $derived(eraColour(slot?.view ?? null, 0));
  const forgotten = $derived(observer?.summary?.snapshotIndex ?? 0);

  function step(by: number) {
    const next = rows[at + by];
    if (next) pinned = at + by === rows.length - 1 ? null : next.n;
  }
</script>

{#if slot && matrix && observer}
  <section class="stack" aria-label="Slot {slot.n}, as {observer.name} sees it">
    <SlotHeader
      {slot}
      {colour}
      {observer}
      {observers}
      hasEarlier={at > 0}
      hasLater={at < rows.length - 1}
      onStep={isSaved ? undefined : step}
      onObserver={(id) => (chosenObserver = id)}
    />
    <VoteTable {matrix} {colour} />
    <p class="says" role="status"><Explained text={matrix.text} /></p>
    <div class="key">
      <ul aria-label="Marks">
        {#each marks as mark (mark)}
          <li><VoteMark {mark} letters="P" {colour} /><Text value={voteStateLabels[mark]} /></li>
        {/each}
      </ul>
      {#if slot.digest}
        <span><Text value="digest" /> <code translate="no">{slot.digest}</code></span>
      {/if}
    </div>
  </section>
{:else if forgotten > 0}
  <p class="soft says">
    <Text
      value="Everything up to slot {forgotten} is executed, and a quorum proved that it holds the
      same state: its votes are forgotten."
    />
  </p>
{/if}

<style>
  section {
    flex: none;
    min-width: 0;
    container-type: inline-size;
  }

  .says {
    max-width: 68ch;
    font-size: var(--t-s);
    line-height: 1.35;
    text-wrap: pretty;
  }

  .key {
    justify-content: space-between;
    color: var(--ink-soft);
    font-size: var(--t-xs);
  }

  .key,
  .key ul {
    display: flex;
    flex-wrap: wrap;
    gap: 2px var(--s3);
  }

  .key li {
    display: flex;
    gap: 4px;
    align-items: center;
  }
</style>
