<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { RoomLessons } from '#features/workshop/in-room/room-lessons.svelte.ts';
  import { lecturerNotesOf } from './lecturer-notes.ts';

  /** Shows the lecturer's private notes for the current slide. They reveal the right answer. */
  const { lessons }: { lessons: RoomLessons } = $props();
  const run = $derived(lessons.workshop?.earlier?.run ?? lessons.workshop?.run);
  const lines = $derived(run ? lecturerNotesOf(run, lessons.agenda, lessons.nameOf).lines : []);
</script>

{#if lines.length > 0}
  <dl>
    {#each lines as { label, text } (label)}
      <dt class="small soft"><Text value={label} /></dt>
      <dd dir="auto"><Text value={text} /></dd>
    {/each}
  </dl>
{:else}
  <p class="soft">This item has no notes.</p>
{/if}

<style>
  dd {
    white-space: pre-line;
    overflow-wrap: anywhere;
  }

  dd + dt {
    margin-top: var(--s2);
  }
</style>
