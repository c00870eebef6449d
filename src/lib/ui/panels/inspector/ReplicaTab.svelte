<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import SeatDetails from '#ui/cluster/stage/SeatDetails.svelte';
  import type { InspectorState } from './inspector-state.svelte.ts';

  /** The inspector's *Replica* tab: details of the selected replica, by default the user's own. */
  interface Props {
    readonly inspector: InspectorState;
    readonly seats: readonly SeatView[];
    readonly quorum: number;
    /** The screen's own buttons for a replica, as on the ring. */
    readonly seatActions?: Snippet<[SeatView]> | undefined;
    /** Extra content, shown if the selected replica is the user's own, or if the user has no replica. */
    readonly own?: Snippet | undefined;
  }
  const { inspector, seats, quorum, seatActions, own }: Props = $props();
  const mine = $derived(seats.find((one) => one.mine));
  const seat = $derived(seats.find(({ id }) => id === inspector.seat) ?? mine ?? seats[0]);
</script>

{#if seat}
  <div class="row">
    <select
      aria-label="Replica to show"
      translate="no"
      value={seat.id}
      onchange={({ currentTarget }) =>
        (inspector.seat = seats[currentTarget.selectedIndex]?.id ?? null)
      }
    >
      {#each seats as { id, name } (id)}<option value={id}>{name}</option>{/each}
    </select>
    {@render seatActions?.(seat)}
  </div>
{/if}
{#if !mine || seat === mine}{@render own?.()}{/if}
{#if seat}<SeatDetails {seat} {seats} {quorum} />{/if}

<style>
  select {
    flex: 1;
    font-weight: var(--bold);
  }
</style>
