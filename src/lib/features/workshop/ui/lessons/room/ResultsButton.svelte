<script lang="ts">
  import type { RoomLessons } from '#features/workshop/in-room/room-lessons.svelte.ts';

  /** The button that opens the results for a facilitator, during and after the lessons. */
  const { lessons }: { lessons: RoomLessons } = $props();
  const { controller, workshop, controls } = $derived(lessons);
  // `controller` is not reactive, but the view changes whenever its records do.
  const records = $derived((void [workshop, lessons.view], controller?.records ?? []));
  let isOpen = $state(false);
</script>

{#if controller && (workshop || records.length > 0 || controller.workshop.began)}
  <button class="quiet" type="button" aria-haspopup="dialog" onclick={() => (isOpen = true)}>
    Results
  </button>
  {#if isOpen}
    {#await
      import('#features/workshop/ui/results/ResultsSheet.svelte') then { default: ResultsSheet }
    }
      <ResultsSheet
        handle={lessons.handle}
        {records}
        {controller}
        {controls}
        onClose={() => (isOpen = false)}
      />
    {/await}
  {/if}
{/if}
