<script lang="ts">
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import ConfirmButton from '#ui/base/kit/controls/ConfirmButton.svelte';
  import {
    agendaTitle,
    itemMinutesOf,
    itemTitleOf,
    agendaMinutes,
  } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
  import ForeignAgendaNote from '#features/workshop/ui/lessons/agendas/ForeignAgendaNote.svelte';
  import Page from '#ui/base/site/Page.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { isWorkKept } from '#ui/base/work/stored-work.ts';
  import { editAgendaCopy, startRoomWithAgenda } from '../actions.ts';
  import ItemDetails from '../ItemDetails.svelte';
  import { agendaItemInfo, agendaItemTypeLabels } from '../item-info.ts';
  import type { Homework } from './homework.svelte.ts';
  import ItemProblem from '../ItemProblem.svelte';

  /** The overview of an agenda from a link. A student can play it, and a lecturer can copy it or start a room. */
  const { homework, onHandout }: { homework: Homework; onHandout: () => void } = $props();
  const { agenda, progress, isBegun } = $derived(homework);
  const opened = $derived({ agenda: homework.original, isForeign: true });
  const storageText = $derived(
    isWorkKept()
      ? 'This browser keeps your place and your answers, and sends them to nobody.'
      : 'This browser cannot keep your answers, so finish in this tab. It sends them to nobody.',
  );
  const label = $derived.by(() => {
    if (!isBegun) return 'Play it alone';
    return progress.index < agenda.items.length
      ? `Continue at item ${progress.index + 1}`
      : 'See your summary';
  });
</script>

<Page title="An agenda from a link" section="learn">
  {#snippet heading()}
    <h1 dir="auto"><Text value={agendaTitle(agenda)} /></h1>
  {/snippet}
  <div class="linked stack loose">
    <ForeignAgendaNote />
    <p>
      <Text
        value="{pluralize(agenda.items.length, 'item')}, about {pluralize(
          agendaMinutes(agenda),
          'minute',
        )}.
        {storageText} At the end you get a summary to save or print."
      />
    </p>
    <div class="row wrap">
      <button class="primary" type="button" onclick={() => homework.change({ isOpen: true })}>
        <Text value={label} />
      </button>
      {#if isBegun}
        <ConfirmButton
          label="Begin again"
          confirm="Forget my answers"
          onConfirm={() => homework.restart()}
        />
      {/if}
      <button type="button" onclick={onHandout}>Handout</button>
    </div>
    <ol aria-label="Items">
      {#each agenda.items as item, index (index)}
        {const info = $derived(agendaItemInfo(item))}
        <li>
          <p class="small soft">
            <Text
              value="{index + 1}. {agendaItemTypeLabels[item.type]} · {itemMinutesOf(
                item,
              )} min{progress.done.includes(index) ? ' · ✓ done' : ''}"
            />
          </p>
          <h2 dir="auto"><Text value={itemTitleOf(item)} /></h2>
          {#if info}<ItemDetails info={{ ...info, isAloneOnly: false }} />{/if}
          <ItemProblem {item} />
        </li>
      {/each}
    </ol>
    <h2>If you teach</h2>
    <div class="row wrap">
      <button type="button" onclick={() => startRoomWithAgenda(opened)}>
        Start a room with it
      </button>
      <button type="button" onclick={() => editAgendaCopy(opened)}>Edit a copy</button>
    </div>
  </div>
</Page>

<style>
  h1 {
    max-width: 46rem;
    padding-block: var(--s5) var(--s4);
  }

  .linked {
    grid-template-columns: minmax(0, 1fr);
    max-width: 46rem;
  }

  h2 {
    font-size: var(--t-m);
  }

  li {
    padding-block: var(--s2);
    border-top: 1px solid var(--line);
  }
</style>
