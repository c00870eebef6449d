<script lang="ts">
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import {
    agendaProblem,
    agendaTitle,
    itemMinutesOf,
    lessonOfItem,
    publicItemTitleOf,
    agendaMinutes,
  } from '../agendas/agenda-items.ts';
  import ForeignAgendaNote from '../agendas/ForeignAgendaNote.svelte';
  import type { OpenedAgenda } from '../agendas/stored-agendas.ts';

  /** Lists an agenda, to start it at any item. A wall may show this list, so it has no questions and no notes. */
  interface Props {
    readonly opened: OpenedAgenda;
    /** The item that runs, from 0; -1 if none does. */
    readonly running: number;
    readonly onStart: (index: number) => void;
    readonly onBack: () => void;
  }
  const { opened, running, onStart, onBack }: Props = $props();
  const { agenda } = $derived(opened);
  const problem = $derived(agendaProblem(agenda));
</script>

<h3 dir="auto"><Text value={agendaTitle(agenda)} /></h3>
{#if opened.isForeign}<ForeignAgendaNote />{/if}
{#if problem !== ''}
  <p class="tone-fail" role="alert"><Text value={problem} /></p>
{/if}
<div class="row wrap">
  <button class="primary" type="button" disabled={problem !== ''} onclick={() => onStart(0)}>
    Start the agenda
  </button>
  <button class="quiet" type="button" onclick={onBack}>All agendas and lessons</button>
  <span class="soft">
    <Text value="{pluralize(agenda.items.length, 'item')}, {agendaMinutes(agenda)} min" />
  </span>
</div>
<ol aria-label="Items">
  {#each agenda.items as item, index (index)}
    {const details = $derived([
      lessonOfItem(item)?.subject,
      `${itemMinutesOf(item)} min`,
      index === running && 'runs now',
    ])}
    <li class="listed" aria-current={index === running ? 'step' : undefined}>
      <div>
        <bdi><Text value="{index + 1}. {publicItemTitleOf(item)}" /></bdi>
        <span class="small soft">
          <Text value={details.filter(Boolean).join(' · ')} />
        </span>
      </div>
      <button
        type="button"
        aria-label="Start here: item {index + 1}"
        disabled={problem !== ''}
        onclick={() => onStart(index)}
      >
        Start here
      </button>
    </li>
  {/each}
</ol>
