<script lang="ts">
  import type { LobbyMember } from '#ui/cluster/model/members.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { pendingAgenda, type OpenedAgenda } from '../agendas/stored-agendas.ts';
  import type { RoomLessons } from '#features/workshop/in-room/room-lessons.svelte.ts';

  /** The facilitator's button that starts an agenda or a single lesson. */
  interface Props {
    readonly lessons: RoomLessons;
    readonly members: readonly LobbyMember[];
    readonly quiet?: boolean;
  }
  const { lessons, members, quiet = false }: Props = $props();
  /** The open *Lessons* sheet; `null` while it is closed. `first` is the agenda that it shows first. */
  let sheet = $state.raw<{ readonly first: OpenedAgenda | null } | null>(null);
  /** The agenda that the person has chosen with *Start a room with it*, until the lessons begin. */
  const ready = $derived(lessons.isOn ? null : pendingAgenda());
  const close = () => (sheet = null);

  export function open(): void {
    sheet = { first: null };
  }
</script>

{#if ready}
  <button
    class="primary"
    type="button"
    aria-haspopup="dialog"
    onclick={() => (sheet = { first: ready })}
  >
    <Icon name="play" />Your agenda
  </button>
{/if}
<button
  class:quiet
  class:primary={!quiet && !ready}
  type="button"
  aria-haspopup="dialog"
  onclick={open}
>
  <Icon name="book" /><Text value="Lessons" />
</button>

{#if sheet}
  {@const { first } = sheet}
  <Sheet title="Lessons" onClose={close} wide>
    {#await import('./LessonChoices.svelte')}
      <p role="status">Loading…</p>
    {:then { default: LessonChoices }}
      <LessonChoices {lessons} {members} {first} onClose={close} />
    {:catch}
      <p role="alert">The lessons did not load. Check your network, and reload this page.</p>
    {/await}
  </Sheet>
{/if}
