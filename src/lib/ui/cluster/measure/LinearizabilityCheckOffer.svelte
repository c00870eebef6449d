<script lang="ts">
  import type { SeatView } from '#ui/cluster/model/seat-view.ts';

  /** Offers the check of the clients' answers when the last cut link has healed. */
  const { seats, onCheck }: { readonly seats: readonly SeatView[]; readonly onCheck: () => void } =
    $props();
  const isCut = $derived(seats.some(({ faults }) => faults.some(({ cut }) => cut)));
  let wasCut = $state(false);
  $effect(() => {
    if (isCut) wasCut = true;
  });
</script>

{#if wasCut && !isCut && !seats.some(({ summary }) => summary?.instances)}
  <section class="small row" aria-label="After the partition">
    <p>No link is cut now. Did anybody get a wrong answer?</p>
    <button type="button" onclick={onCheck}>Find out</button>
    <button class="quiet" type="button" onclick={() => (wasCut = false)}>Not now</button>
  </section>
{/if}

<style>
  section {
    padding: var(--s1) var(--s3);
    background: var(--ok-wash);
  }

  button {
    flex: none;
    padding-inline: var(--s2);
  }
</style>
