<script lang="ts">
  import type { AgendaItem } from '#features/workshop/lessons/agenda/agenda.ts';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import {
    itemMinutesOf,
    itemTitleOf,
  } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
  import { lessonCatalog, searchCatalog, loadScenarioCatalog } from './catalog.ts';
  import ItemDetails from '../ItemDetails.svelte';

  /** The lessons or the scenarios to choose from. It stays open, so that a lecturer can add several. */
  interface Props {
    readonly kind: 'lesson' | 'scenario';
    readonly items: readonly AgendaItem[];
    /** A sentence that describes the last change to the agenda. */
    readonly statusText: string;
    /** Adds an item to the agenda; `null` if the agenda is full. */
    readonly onAdd: ((item: AgendaItem) => void) | null;
    readonly onClose: () => void;
  }
  const { kind, items, statusText, onAdd, onClose }: Props = $props();
  const groups = $derived(kind === 'lesson' ? lessonCatalog : loadScenarioCatalog());
  let query = $state('');

  const timesOf = (item: AgendaItem): number =>
    items.filter((one) => one.type === item.type && itemTitleOf(one) === itemTitleOf(item)).length;
</script>

<Sheet title="Add {kind}s" {onClose} wide>
  <div class="search with-button">
    <input
      type="search"
      aria-label="Search"
      placeholder="Search, such as Paxos"
      bind:value={query}
    />
    <button class="primary" type="button" onclick={onClose}>Done</button>
    <p class="small soft" role="status"><Text value={statusText} /></p>
  </div>
  {#await groups}
    <p role="status">Loading…</p>
  {:then all}
    {#each searchCatalog(all, query) as { title, entries } (title)}
      <h3><Text value={title} /></h3>
      <ul>
        {#each entries as { item, info } (item)}
          {const times = $derived(timesOf(item))}
          <li class="with-button">
            <div>
              <strong><Text value={itemTitleOf(item)} /></strong>
              {#if times > 0}
                <span class="small tone-ok">
                  <Text value={times > 1 ? `✓ added ${times} times` : '✓ added'} />
                </span>
              {/if}
              <ItemDetails {info} minutes={itemMinutesOf(item)} />
            </div>
            <button
              type="button"
              aria-label="Add {itemTitleOf(item)}"
              disabled={!onAdd}
              onclick={() => onAdd?.(item)}
            >
              Add
            </button>
          </li>
        {/each}
      </ul>
    {:else}
      <p>Nothing has all of these words.</p>
    {/each}
  {:catch}
    <p role="alert">The scenarios did not load. Check your network, and reload this page.</p>
  {/await}
</Sheet>

<style>
  .search {
    position: sticky;
    top: 0;
    padding-block: var(--s1);
    background: var(--surface);
  }

  [role='status'] {
    min-height: 1.45em;
  }

  li {
    padding-block: var(--s2);
    border-top: 1px solid var(--line);
  }
</style>
