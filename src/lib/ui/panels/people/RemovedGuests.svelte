<script lang="ts">
  import type { MemberId } from '#protocols/shared/contract/ids.ts';
  import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { DoorView } from './door-view.ts';

  /**
   * Lets a facilitator readmit removed people. The audience may see this screen, so names appear only in search
   * results.
   */
  interface Props {
    readonly door: Pick<DoorView, 'lastRemoved' | 'removedCount'>;
    readonly actions: Pick<FacilitatorActions, 'admit' | 'findRemoved'>;
  }
  const { door, actions }: Props = $props();

  let query = $state('');
  /** Reading `door` makes the search run again whenever the view changes. */
  const found = $derived(door && actions.findRemoved(query));

  function letBackIn(id: MemberId): void {
    void actions.admit([id]);
    query = '';
  }
</script>

{#if door.removedCount > 0}
  <section class="stack" aria-labelledby="people-removed">
    <div class="row wrap spread">
      <h3 id="people-removed">
        Removed
        <span class="soft number">
          <Text value={pluralize(door.removedCount, 'guest')} />
        </span>
      </h3>
      {#if door.lastRemoved.length > 0}
        <button class="compact" type="button" onclick={() => actions.admit(door.lastRemoved)}>
          <Text value="Undo for {door.lastRemoved.length}" />
        </button>
      {/if}
    </div>
    <input
      type="search"
      aria-label="Find a removed guest"
      placeholder="Their number, or whole name"
      autocomplete="off"
      bind:value={query}
    />
    {#if found.length > 0}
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
              aria-label="Let back in: number {number}"
              onclick={() => letBackIn(id)}
            >
              Let back in
            </button>
          </li>
        {/each}
      </ul>
    {:else}
      <p class="small soft" role="status">
        <Text
          value={
            query === ''
              ? 'Find one, to let them back in with their score.'
              : 'No removed guest has this number or name.'
          }
        />
      </p>
    {/if}
  </section>
{/if}
