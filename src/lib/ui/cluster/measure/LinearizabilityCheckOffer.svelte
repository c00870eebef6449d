<script lang="ts">
  import Note from '#ui/base/kit/Note.svelte';
  import type { SeatView } from '#ui/cluster/model/seat-view.ts';

  /** Offers the linearizability check for a while after the last cut link has healed. */
  const { seats, onCheck }: { readonly seats: readonly SeatView[]; readonly onCheck: () => void } =
    $props();
  const offeredMs = 45_000;
  const isCut = $derived(seats.some(({ faults }) => faults.some(({ cut }) => cut)));
  let wasCut = $state(false);
  const isOffered = $derived(wasCut && !isCut && !seats.some(({ summary }) => summary?.instances));

  $effect(() => {
    if (isCut) wasCut = true;
  });
  $effect(() => {
    if (!isOffered) return;
    const timer = setTimeout(() => (wasCut = false), offeredMs);
    return () => clearTimeout(timer);
  });

  function onPress() {
    wasCut = false;
    onCheck();
  }
</script>

<!-- The check collects the client history of each tab, so all tabs must be reachable. -->
{#if isOffered && !seats.some(({ stale }) => stale)}
  <Note
    text="No link is cut now. Did anybody get a wrong answer?"
    label="After the partition"
    icon="help"
    tone="ok"
    action={{ label: 'Find out', onPress }}
  />
{/if}
