<script lang="ts">
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { committedSentence, storeSentence } from '#ui/cluster/stage/captions.ts';
  import DisputeNote from '#ui/cluster/stage/DisputeNote.svelte';
  import ForkNote from '#ui/cluster/stage/ForkNote.svelte';
  import DecisionTable from '#ui/cluster/stage/log/DecisionTable.svelte';
  import LogNotes from '#ui/cluster/stage/log/LogNotes.svelte';
  import ProtocolDetail from '#ui/cluster/stage/ProtocolDetail.svelte';
  import StorePanel from '#ui/cluster/stage/StorePanel.svelte';
  import type { ShownMoment } from '#ui/cluster/time/stage-history.ts';
  import InspectorSection from './InspectorSection.svelte';

  /** The inspector's *Log* tab: the protocol-specific diagram, the logs of all replicas, and the store. */
  const { moment }: { readonly moment: ShownMoment } = $props();
  const { seats, store, laterLogs = seats, removed } = $derived(moment);
  const hasHindsight = $derived(
    laterLogs.some(({ id, heardLaterMs }) => heardLaterMs > 0 || removed?.get(id)?.size),
  );
  const room = getRoomProtocol();
  const { terms, closeUp, instances, isUnordered } = $derived(room.screen);
  const summary = $derived.by(() => {
    if (seats.every(({ isUnrecorded }) => isUnrecorded)) return 'This was not recorded.';
    return instances || isUnordered ? '' : committedSentence(seats, terms);
  });
</script>

<InspectorSection title={terms.logs} {summary}>
  <DisputeNote {moment} />
  <ForkNote {seats} />
  {#if closeUp}<ProtocolDetail load={closeUp} of={moment} />{/if}
  <DecisionTable {seats} />
  <LogNotes {seats} />
</InspectorSection>
{#if !instances}
  <InspectorSection title="State" summary={storeSentence(store)}>
    <StorePanel {store} />
  </InspectorSection>
{/if}
{#if hasHindsight && !instances && !isUnordered}
  <InspectorSection title="Known later">
    <DecisionTable seats={laterLogs} {removed} label="Logs as known later" />
  </InspectorSection>
{/if}
