<script lang="ts">
  import Disclosure from '#ui/base/kit/layout/Disclosure.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import type { RoomLessons } from '#features/workshop/in-room/room-lessons.svelte.ts';

  /**
   * A button that opens the private notes, for a facilitator who also plays. Never put it on a screen that the room
   * sees.
   */
  const { lessons }: { lessons: RoomLessons } = $props();
  let isOpen = $state(false);
</script>

<button class="quiet" type="button" aria-haspopup="dialog" onclick={() => (isOpen = true)}>
  Notes
</button>

{#if isOpen}
  <Sheet title="Notes for the facilitator" onClose={() => (isOpen = false)}>
    <Disclosure title="Show the notes. They give the answer away.">
      {#await import('./Notes.svelte') then { default: Notes }}<Notes {lessons} />{/await}
    </Disclosure>
  </Sheet>
{/if}
