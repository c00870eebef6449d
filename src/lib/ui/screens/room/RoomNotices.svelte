<script lang="ts">
  import type { Snippet } from 'svelte';
  import Note from '#ui/base/kit/Note.svelte';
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
{@render children()}
