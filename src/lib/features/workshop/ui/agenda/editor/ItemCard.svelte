<script lang="ts">
  import { tick, untrack } from 'svelte';
  import {
    agendaLimits,
    agendaItemProblem,
    type AgendaItem,
  } from '#features/workshop/lessons/agenda/agenda.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import {
    itemMinutesOf,
    itemTitleOf,
  } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
  import type { AgendaDraft, AgendaDraftRow } from './draft.svelte.ts';
  import GroupsFields from './GroupsFields.svelte';
  import ItemDetails from '../ItemDetails.svelte';
  import { agendaItemInfo, agendaItemTypeLabels, prerequisiteWarning } from '../item-info.ts';
  import ItemProblem from '../ItemProblem.svelte';
  import QuestionFields from './QuestionFields.svelte';
  import TextField from '../TextField.svelte';

  /** One agenda item in the editor. An incomplete item starts with its fields expanded. */
  interface Props {
    readonly draft: AgendaDraft;
    readonly row: AgendaDraftRow;
    readonly index: number;
    readonly onRemove: () => void;
  }
  const { draft, row, index, onRemove }: Props = $props();
  const { item } = $derived(row);
  const info = $derived(agendaItemInfo(item));
  const fault = $derived(agendaItemProblem(item));
  const warning = $derived(prerequisiteWarning(draft.agenda.items, index));
  const number = $derived(index + 1);
  let isOpen = $state(
    untrack(() => fault !== '' || (item.type === 'groups' && item.instruction === '')),
  );
  const change = (changed: AgendaItem) => draft.change(row.key, changed);

  /** Moves the item and restores the focus, which a browser removes from an element that moves. */
  async function move(by: 1 | -1) {
    const focused = document.activeElement as HTMLElement | null;
    draft.move(index, by);
    await tick();
    focused?.focus();
  }

  function onkeydown(event: KeyboardEvent) {
    if (!event.altKey || (event.key !== 'ArrowUp' && event.key !== 'ArrowDown')) return;
    event.preventDefault();
    void move(event.key === 'ArrowUp' ? -1 : 1);
  }

  const withUsualTime = ({ minutes: _minutes, ...rest }: AgendaItem): AgendaItem => rest;

  /** Sets the item's duration from the input field. An empty field restores the default duration. */
  function setMinutes({ valueAsNumber }: HTMLInputElement) {
    const minutes = Math.min(agendaLimits.minutesMax, Math.max(0, Math.round(valueAsNumber)));
    change(Number.isNaN(minutes) ? withUsualTime(item) : { ...item, minutes });
  }
</script>

<li class="surface stack" data-key={row.key}>
  <div class="head">
    <div>
      <p class="small soft">
        <Text
          value="{number}. {agendaItemTypeLabels[item.type]} · {itemMinutesOf(item)} min{item.note
            ? ' · with a note'
            : ''}"
        />
      </p>
      <h3 dir="auto"><Text value={itemTitleOf(item)} /></h3>
    </div>
    <div class="row tight">
      <button
        class="icon quiet up"
        type="button"
        aria-label="Move item {number} up"
        aria-disabled={index === 0}
        {onkeydown}
        onclick={() => move(-1)}
      >
        <Icon name="down" />
      </button>
      <button
        class="icon quiet"
        type="button"
        aria-label="Move item {number} down"
        aria-disabled={number === draft.rows.length}
        {onkeydown}
        onclick={() => move(1)}
      >
        <Icon name="down" />
      </button>
      <button
        class="compact"
        type="button"
        aria-label="Edit item {number}"
        aria-expanded={isOpen}
        {onkeydown}
        onclick={() => (isOpen = !isOpen)}
      >
        Edit
      </button>
      <button
        class="quiet compact"
        type="button"
        aria-label="Remove item {number}"
        {onkeydown}
        onclick={onRemove}
      >
        Remove
      </button>
    </div>
  </div>
  {#if info}
    <div><ItemDetails {info} /></div>
  {/if}
  <ItemProblem {item} />
  {#if warning !== ''}
    <p class="row small tone-unknown"><Icon name="warning" size={16} /><Text value={warning} /></p>
  {/if}
  {#if fault !== '' && !isOpen}
    <p class="small tone-fail"><Text value={fault} /></p>
  {/if}
  {#if isOpen}
    {#if item.type === 'question'}
      <QuestionFields {item} onChange={change} />
    {:else if item.type === 'groups'}
      <GroupsFields {item} onChange={change} />
    {:else if item.type === 'sentence'}
      <TextField
        label="Sentence for all screens"
        value={item.text}
        lengthMax={agendaLimits.textMax}
        rows={2}
        onChange={(text) => change({ ...item, text })}
      />
    {/if}
    <div class="extras">
      <TextField
        label="Private note"
        value={item.note ?? ''}
        lengthMax={agendaLimits.noteMax}
        rows={2}
        onChange={(note) => change({ ...item, note })}
      />
      <label class="stack tight">
        Minutes
        <input
          type="number"
          min="0"
          max={agendaLimits.minutesMax}
          value={item.minutes}
          placeholder={String(itemMinutesOf(item))}
          oninput={({ currentTarget }) => setMinutes(currentTarget)}
        />
      </label>
    </div>
  {/if}
</li>

<style>
  li {
    grid-template-columns: minmax(0, 1fr);
    padding: var(--s3) var(--s4);
  }

  .head {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s1) var(--s2);
    align-items: start;
  }

  .head > :first-child {
    flex: 1 1 14rem;
    min-width: 0;
  }

  h3 {
    font-size: var(--t-m);
  }

  .up :global(svg) {
    rotate: 180deg;
  }

  [aria-expanded='true'] {
    background: var(--sunken);
  }

  .extras {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 5.5rem;
    gap: var(--s2);
    align-items: start;
  }
</style>
