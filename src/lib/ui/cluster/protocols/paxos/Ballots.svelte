<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { ProtocolDetailProps } from '#ui/cluster/protocols/protocol-ui.ts';
  import BallotTable from './BallotTable.svelte';
  import ChosenValueTimer from './ChosenValueTimer.svelte';
  import { currentSlotOf, reportedSlotsOf, ballotGridOf } from './ballot-grid.ts';

  /** A global view of one slot: what each acceptor has promised and accepted, and who has learned the result. */
  const { seats, wantedSlot, time, isSaved, Explained }: ProtocolDetailProps = $props();

  /** The slot that the user has selected; `null` follows the current slot. */
  let pinned = $derived(wantedSlot ?? null);
  const slots = $derived(reportedSlotsOf(seats));
  const current = $derived(currentSlotOf(seats));
  const slot = $derived(pinned !== null && slots.includes(pinned) ? pinned : current);
  const table = $derived(slot === undefined ? null : ballotGridOf(seats, slot));
  const neighbour = (by: number) => slots[slots.indexOf(slot ?? 0) + by];

  function step(by: number) {
    const next = neighbour(by) ?? null;
    pinned = next === current ? null : next;
  }
</script>

{#if table}
  <section class="stack" aria-label="Ballots of slot {table.slot}">
    <header class="row wrap">
      {#if !isSaved}
        <button aria-label="Earlier slot" disabled={!neighbour(-1)} onclick={() => step(-1)}>
          ‹
        </button>
      {/if}
      <strong><Text value="Slot {table.slot}" /></strong>
      {#if !isSaved}
        <button aria-label="Later slot" disabled={!neighbour(1)} onclick={() => step(1)}>›</button>
      {/if}
      <span class="soft small">Seen from above: no replica sees this.</span>
    </header>
    <div class={['says row wrap', { unknown: table.chosen && table.knowers.length === 0 }]}>
      <p role="status"><Explained text={table.text} /></p>
      {#if table.chosen && table.knowers.length < seats.length}
        <ChosenValueTimer {time} slot={table.slot} />
      {/if}
    </div>
    <BallotTable {seats} rows={table.rows} />
    <p class="soft small">
      A bar is a promise to accept no lower ballot. A card is an accepted value.
    </p>
  </section>
{/if}

<style>
  section {
    flex: none;
    min-width: 0;
  }

  header,
  .says {
    gap: var(--s1) var(--s2);
  }

  button {
    min-width: var(--touch);
    min-height: var(--touch);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
  }

  button:disabled {
    opacity: 0.4;
  }

  .says {
    justify-content: space-between;
    padding: var(--s1) var(--s2);
    border-radius: var(--radius);
    font-size: var(--t-s);
  }

  .unknown {
    background: var(--ok-wash);
    font-weight: var(--semibold);
  }
</style>
