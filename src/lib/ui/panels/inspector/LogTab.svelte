<script lang="ts">
  import type { StoreView } from '#ui/cluster/model/stage-picture.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { committedSentence, storeSentence } from '#ui/cluster/stage/captions.ts';
  import ForkNote from '#ui/cluster/stage/ForkNote.svelte';
  import DecisionTable from '#ui/cluster/stage/log/DecisionTable.svelte';
  import LogNotes from '#ui/cluster/stage/log/LogNotes.svelte';
  import ProtocolDetail from '#ui/cluster/stage/ProtocolDetail.svelte';
  import StorePanel from '#ui/cluster/stage/StorePanel.svelte';
  import type { PastStagePicture, StagePicture } from '#ui/cluster/time/stage-history.ts';
  import InspectorSection from './InspectorSection.svelte';

  /** The inspector's *Log* tab: the protocol-specific diagram, the logs of all replicas, and the store. */
  interface Props {
    readonly picture: StagePicture & Partial<PastStagePicture>;
    /** The current store, passed while the user is viewing the past of a room. */
    readonly storeNow?: StoreView | undefined;
  }
  const { picture, storeNow }: Props = $props();
  const { seats, store, removed } = $derived(picture);
  const room = getRoomProtocol();
  const { terms, closeUp, instances, isUnordered } = $derived(room.screen);
  const summary = $derived.by(() => {
    if (seats.every(({ isUnrecorded }) => isUnrecorded)) return 'This was not recorded.';
    return instances || isUnordered ? '' : committedSentence(seats, terms);
  });
</script>

<InspectorSection title={terms.logs} {summary}>
  <ForkNote {seats} />
  {#if closeUp}<ProtocolDetail load={closeUp} of={picture} />{/if}
  <DecisionTable {seats} {removed} />
  <LogNotes {seats} />
</InspectorSection>
{#if !instances}
  <InspectorSection title="State" summary={storeSentence(store)}>
    <StorePanel {store} now={storeNow} />
  </InspectorSection>
{/if}
