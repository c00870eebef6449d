<script lang="ts">
  import Note from '#ui/base/kit/Note.svelte';
  import { isReplicaDown, type SeatView } from '#runtime/cluster/seat-view.ts';

  /** Offers the linearizability check after the last cut link has healed, until the next crash or lie. */
  interface Props {
    readonly seats: readonly SeatView[];
    /** How long the offer stands at most, in ms. */
    readonly offeredMs?: number | undefined;
    readonly onCheck: () => void;
  }
  const { seats, offeredMs = 45_000, onCheck }: Props = $props();
  const isCut = $derived(seats.some(({ faults }) => faults.some(({ cut }) => cut)));
  let wasCut = $state(false);
  const isOffered = $derived(wasCut && !isCut && !seats.some(({ summary }) => summary?.instances));

  const faultCount = $derived(
    seats.filter(isReplicaDown).length + seats.filter(({ liar }) => liar).length,
  );
  let faultCountBefore = 0;

  $effect(() => {
    if (isCut) wasCut = true;
    else if (faultCount > faultCountBefore) wasCut = false;
    faultCountBefore = faultCount;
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
