<script lang="ts">
  import { tick } from 'svelte';
  import { defaultProtocol } from '#protocols/registry.ts';
  import { agendaLimits, type AgendaItem } from '#features/workshop/lessons/agenda/agenda.ts';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { agendaMinutes } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
  import ForeignAgendaNote from '#features/workshop/ui/lessons/agendas/ForeignAgendaNote.svelte';
  import CatalogSheet from './CatalogSheet.svelte';
  import type { AgendaDraft } from './draft.svelte.ts';
  import ItemCard from './ItemCard.svelte';
  import TextField from '../TextField.svelte';
  import AgendaActions from './AgendaActions.svelte';

  /** The title and the items of one agenda, and what a lecturer can do with it. */
  const { draft, onHandout }: { draft: AgendaDraft; onHandout: () => void } = $props();
  const { agenda, isFull: disabled } = $derived(draft);
  let adding = $state<'lesson' | 'scenario' | null>(null);
  let list: HTMLElement;
  let undoButton = $state<HTMLElement>();

  async function write(item: AgendaItem) {
    draft.add(item);
    await tick();
    list.lastElementChild?.querySelector<HTMLElement>('select, textarea')?.focus();
  }

  async function remove(index: number) {
    draft.remove(index);
    await tick();
    undoButton?.focus({ preventScroll: true });
  }

  async function undo() {
    const key = draft.undo();
    await tick();
    list.querySelector<HTMLElement>(`[data-key="${key}"] [aria-expanded]`)?.focus();
  }

  function choose(kind: 'lesson' | 'scenario') {
    draft.statusText = '';
    adding = kind;
  }
</script>

<div class="editor">
  <div class="items stack loose">
    {#if draft.isForeign}<ForeignAgendaNote />{/if}
    <TextField
      label="Title"
      value={draft.title}
      lengthMax={agendaLimits.titleMax}
      onChange={(title) => draft.rename(title)}
    />
    <div class="row wrap spread">
      <h2>
        <Text
          value="{pluralize(agenda.items.length, 'item')}, {pluralize(
            agendaMinutes(agenda),
            'minute',
          )}"
        />
      </h2>
      {#if draft.isSaved}
        <p class="small soft">Saved in this browser at every change</p>
      {:else}
        <p class="small tone-fail">Not saved</p>
      {/if}
    </div>
    <ol class="stack" aria-label="Items" bind:this={list}>
      {#each draft.rows as row, index (row.key)}
        <ItemCard {draft} {row} {index} onRemove={() => remove(index)} />
      {/each}
    </ol>
    <div class="add">
      <button type="button" aria-haspopup="dialog" {disabled} onclick={() => choose('lesson')}>
        Add lessons
      </button>
      <button type="button" aria-haspopup="dialog" {disabled} onclick={() => choose('scenario')}>
        Add scenarios
      </button>
      <button
        type="button"
        {disabled}
        onclick={() =>
          write({ type: 'question', text: '', answers: ['', ''], right: null, why: '' })
        }
      >
        Add a question
      </button>
      <button type="button" {disabled} onclick={() => write({ type: 'sentence', text: '' })}>
        Add a sentence
      </button>
      <button
        type="button"
        {disabled}
        onclick={() => write({ type: 'groups', protocol: defaultProtocol, instruction: '' })}
      >
        Add groups
      </button>
    </div>
    <p class="small soft">
      <Text
        value="{disabled ? `An agenda has at most ${agendaLimits.itemsMax} items.` : ''} In a
        lesson, people guess and then cause a fault themselves. A scenario is simulated, and people
        watch it. In groups, every phone runs a replica. Questions and sentences are your own, in
        any language. Leave about ten minutes for joining and for the end."
      />
    </p>
    <div
      class={[
        'said row spread',
        { surface: draft.removed.length > 0, floating: draft.removed.length > 0 },
      ]}
    >
      <p class="small ellipsis" role="status"><Text value={adding ? '' : draft.statusText} /></p>
      {#if draft.removed.length > 0}
        <button type="button" {disabled} bind:this={undoButton} onclick={undo}>
          Undo the removal
        </button>
      {/if}
    </div>
  </div>
  <div class="use"><AgendaActions opened={draft} {onHandout} /></div>
</div>

{#if adding}
  <CatalogSheet
    kind={adding}
    items={agenda.items}
    statusText={draft.statusText}
    onAdd={disabled ? null : (item) => draft.add(item)}
    onClose={() => (adding = null)}
  />
{/if}

<style>
  .editor {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 19rem;
    gap: var(--s5);
    align-items: start;
  }

  .items,
  ol {
    grid-template-columns: minmax(0, 1fr);
  }

  h2 {
    font-size: var(--t-l);
  }

  .add {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(9.5rem, 1fr));
    gap: var(--s2);
  }

  .add button {
    padding-inline: var(--s1);
  }

  .floating {
    position: sticky;
    bottom: var(--s2);
    padding: var(--s2) var(--s2) var(--s2) var(--s4);
    box-shadow: var(--lift);
  }

  .said button {
    flex: none;
  }

  .use {
    position: sticky;
    top: var(--s4);
  }

  @media (--narrow) {
    .editor {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
