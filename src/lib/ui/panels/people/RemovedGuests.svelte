<script lang="ts">
  import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { DoorView } from './door-view.ts';

  /** The way back for removed people. The hall may see this screen, so it lists nobody: a facilitator has to search. */
  interface Props {
    readonly door: Pick<DoorView, 'lastRemoved' | 'removedCount'>;
    readonly actions: Pick<FacilitatorActions, 'admit' | 'findRemoved'>;
  }
  const { door, actions }: Props = $props();

  let query = $state('');
  /** Looked for again whenever the view changes. */
  const found = $derived(door && actions.findRemoved(query));
</script>

{#if door.lastRemoved.length > 0}
  <p class="with-button" role="status">
    <span>
      <Text value="Last removal: {pluralize(door.lastRemoved.length, 'guest')}." />
    </span>
    <button type="button" onclick={() => actions.admit(door.lastRemoved)}>Undo</button>
  </p>
{/if}
<label for="door-removed">
  <Text value="{door.removedCount} removed. Find one, to let them back in with their score" />
</label>
<input
  id="door-removed"
  type="search"
  placeholder="Whole name, or number"
  autocomplete="off"
  bind:value={query}
/>
<ul>
  {#each found as { id, name, number } (id)}
    <li class="listed">
      <div>
        <bdi translate="no">{name}</bdi>
        <span class="small soft"><Text value="number {number}" /></span>
      </div>
      <button
        class="primary"
        type="button"
        aria-label="Let number {number} back in"
        onclick={() => actions.admit([id])}
      >
        Let back in
      </button>
    </li>
  {/each}
</ul>
