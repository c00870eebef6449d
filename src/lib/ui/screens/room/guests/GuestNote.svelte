<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import type { MemberId } from '#protocols/shared/contract/ids.ts';
  import Note from '#ui/base/kit/Note.svelte';
  import { media } from '#ui/base/kit/styles/media.ts';
  import { describeGuest, type GuestView } from './guest-view.ts';

  /** Says whether a guest of a demo has a seat, and offers one if that needs a press. */
  interface Props {
    readonly guest: GuestView;
    readonly onSeat: (guest: MemberId) => void;
  }
  const { guest, onSeat }: Props = $props();
  const { id, name, state } = $derived(guest);
  const phone = new MediaQuery(media.phone);
  const label = $derived(phone.current ? 'Give a seat' : `Give ${name} a seat`);
  const action = $derived({ label, onPress: () => onSeat(id) });
</script>

<Note
  text={describeGuest(guest)}
  label="A guest"
  icon={state === 'seated' ? 'check' : 'person'}
  tone={state === 'delayed' ? 'unknown' : 'ok'}
  {...state === 'needs a press' && { action }}
/>
