<script lang="ts">
  import type { Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import Note from '#ui/base/kit/Note.svelte';
  import { media } from '#ui/base/kit/styles/media.ts';
  import LinearizabilityCheckOffer from '#ui/cluster/measure/LinearizabilityCheckOffer.svelte';
  import RoomNotes from '#ui/cluster/status/RoomNotes.svelte';
  import type {
    InspectorState,
    InspectorTab,
  } from '#ui/panels/inspector/inspector-state.svelte.ts';
  import GuestNote from './guests/GuestNote.svelte';
  import type { RoomActions, RoomView } from './room-view.ts';

  /** The notices below the headline of a live room, the most urgent first. */
  interface Props {
    readonly view: RoomView;
    readonly actions: RoomActions;
    readonly inspector: InspectorState;
    /** Opens a tab of the inspector at its top, and moves the focus there. */
    readonly onInspect: (tab: InspectorTab) => void;
    /** Further notices from the page, which are shown last. */
    readonly children: Snippet;
  }
  const { view, actions, inspector, onInspect, children }: Props = $props();
  const { header, files } = $derived(view);
  const isFileOffered = $derived(
    header.protocol === 'own' &&
      header.seated &&
      files.offer !== null &&
      files.offer.source !== files.file.source,
  );
  const waitingGuest = $derived(
    view.guests.find(({ state }) => state === 'needs a press') ??
      view.guests.find(({ state }) => state !== 'seated'),
  );

  const phone = new MediaQuery(media.phone);
  const isSuggesting = $derived(view.suggestion?.isClosed === false);
  /** A demo soon goes on to its next suggestion. */
  const besideSuggestionMs = 10_000;

  function showFile() {
    inspector.seat = null;
    onInspect('Replica');
  }
</script>

<RoomNotes {header} {actions} hasHeadline />
{#if waitingGuest && header.facilitator}
  <GuestNote guest={waitingGuest} onSeat={actions.seatGuest} />
{/if}
{#if isFileOffered && !(inspector.isOpen && inspector.tab === 'Replica')}
  <Note
    text="A facilitator offers you a file for your replica."
    label="An offered file"
    icon="disk"
    tone="ok"
    action={{ label: 'See it', onPress: showFile }}
  />
{/if}
<!-- A phone has room for only one of the two lines. -->
{#if !(isSuggesting && phone.current)}
  {#key header.epoch}
    <LinearizabilityCheckOffer
      seats={view.seats}
      offeredMs={isSuggesting ? besideSuggestionMs : undefined}
      onCheck={() => {
        onInspect('Measured');
        actions.startLinearizabilityCheck(false);
      }}
    />
  {/key}
{/if}
{@render children()}
