<script lang="ts">
  import type { Agenda } from '#features/workshop/lessons/agenda/agenda.ts';
  import ConfirmButton from '#ui/base/kit/controls/ConfirmButton.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { itemTitleOf, lessonOfItem } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
  import { splitSentence } from '#features/workshop/ui/lessons/slide/item-text.ts';
  import type { RoomLessons } from '#features/workshop/in-room/room-lessons.svelte.ts';
  import { plannedStartMinute } from './agenda-clock.ts';

  /** Lists the agenda's items with their planned start times. The lecturer can jump to any item, after confirming. */
  const { lessons, agenda }: { lessons: RoomLessons; agenda: Agenda } = $props();
  const running = $derived(lessons.workshop?.run?.place?.index);

  function go(index: number) {
    const choice = { agenda, index };
    void lessons.controls.dispatch({ type: 'start', choice, holder: null });
  }
</script>

<ol>
  {#each agenda.items as item, i (i)}
    {const id = $derived(`agenda-item-${i}`)}
    {const title = $derived(
      item.type === 'sentence' ? splitSentence(item.text).heading : itemTitleOf(item),
    )}
    {const detail = $derived(
      item.type === 'groups' ? item.instruction : lessonOfItem(item)?.subject,
    )}
    <li aria-current={i === running ? 'step' : undefined}>
      <span class="small soft number"><Text value="{plannedStartMinute(agenda, i)} min" /></span>
      <div>
        <p {id} dir="auto"><Text value={title} /></p>
        {#if detail}
          <p class="small soft" dir="auto"><Text value={detail} /></p>
        {/if}
      </div>
      {#if i === running}
        <strong>now</strong>
      {:else}
        <ConfirmButton label="Go" confirm="Go there?" describedBy={id} onConfirm={() => go(i)} />
      {/if}
    </li>
  {/each}
</ol>

<style>
  li {
    display: grid;
    grid-template-columns: 3.4em minmax(0, 1fr) auto;
    gap: var(--s2);
    align-items: center;
    min-height: var(--touch);
    padding-block: 2px;
    overflow-wrap: anywhere;
  }

  [aria-current] {
    font-weight: var(--bold);
  }
</style>
