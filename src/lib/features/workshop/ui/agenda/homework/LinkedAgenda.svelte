<script lang="ts">
  import { count } from '#ui/base/kit/words/amounts.ts';
  import ConfirmButton from '#ui/base/kit/ConfirmButton.svelte';
  import {
    agendaTitle,
    minutesOf,
    titleOf,
    totalMinutes,
  } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
  import ForeignNote from '#features/workshop/ui/lessons/agendas/ForeignNote.svelte';
  import Page from '#ui/base/site/Page.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { editCopy, startRoomWith } from '../actions.ts';
  import Facts from '../Facts.svelte';
  import { itemFacts, kindWords } from '../facts.ts';
  import type { Homework } from './homework.svelte.ts';
  import ItemProblem from '../ItemProblem.svelte';

  /** The overview of an agenda from a link: a student plays it, and a lecturer takes it. */
  const { homework, onHandout }: { homework: Homework; onHandout: () => void } = $props();
  const { agenda, standing, isBegun } = $derived(homework);
  const opened = $derived({ agenda, isForeign: true });
  const label = $derived.by(() => {
    if (!isBegun) return 'Play it alone';
    return standing.index < agenda.items.length
      ? `Continue at item ${standing.index + 1}`
      : 'See your summary';
  });
</script>

<Page title="An agenda from a link" section="learn" onForgotten={() => homework.forget()}>
  {#snippet heading()}<h1 dir="auto"><Text value={agendaTitle(agenda)} /></h1>{/snippet}
  <div class="linked stack loose">
    <ForeignNote />
    <p>
      <Text
        value="{count(agenda.items.length, 'item')}, about {count(totalMinutes(agenda), 'minute')}.
        This browser keeps your place and your answers, and sends them to nobody. At the end you
        get a summary to save or print."
      />
    </p>
    <div class="row wrap">
      <button class="primary" type="button" onclick={() => homework.change({ isOpen: true })}>
        <Text value={label} />
      </button>
      {#if isBegun}<ConfirmButton
          label="Begin again"
          confirm="Forget my answers"
          onConfirm={() => homework.restart()}
        />{/if}
      <button type="button" onclick={onHandout}>Handout</button>
    </div>
    <ol aria-label="Items">
      {#each agenda.items as item, index (index)}
        {@const facts = itemFacts(item)}
        <li>
          <p class="small soft">
            <Text
              value="{index + 1}. {kindWords[item.type]} · {minutesOf(
                item,
              )} min{standing.done.includes(index) ? ' · ✓ done' : ''}"
            />
          </p>
          <h2 dir="auto"><Text value={titleOf(item)} /></h2>
          {#if facts}<Facts facts={{ ...facts, isAloneOnly: false }} />{/if}
          <ItemProblem {item} />
        </li>
      {/each}
    </ol>
    <h2>If you teach</h2>
    <div class="row wrap">
      <button type="button" onclick={() => startRoomWith(opened)}>Start a room with it</button>
      <button type="button" onclick={() => editCopy(opened)}>Edit a copy</button>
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
