<script lang="ts">
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import type { RoomLessons } from '#features/workshop/in-room/room-lessons.svelte.ts';

  /** The notes of a facilitator who takes part in the lesson. Never put it on a screen that the room sees. */
  const { lessons }: { lessons: RoomLessons } = $props();
  let isOpen = $state(false);
</script>

<button class="quiet" type="button" aria-haspopup="dialog" onclick={() => (isOpen = true)}>
  Notes
</button>

{#if isOpen}
  <Sheet title="Notes for the facilitator" onClose={() => (isOpen = false)}>
    <details>
      <summary>Show the notes. They give the answer away.</summary>
      {#await import('./Notes.svelte') then { default: Notes }}<Notes {lessons} />{/await}
    </details>
  </Sheet>
{/if}

<style>
  summary {
    padding-block: var(--s2);
  }
</style>
