<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { WaitingGuest } from './door-view.ts';
  import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
  import { maskText } from './people-view.ts';

  /** Lists the guests who wait for approval. A script can flood the list, so it can be searched by name or number. */
  interface Props {
    readonly guests: readonly WaitingGuest[];
    readonly actions: Pick<FacilitatorActions, 'admit' | 'remove'>;
    /** Whether names are masked, so that the audience cannot read them. */
    readonly isMasked: boolean;
  }
  const { guests, actions, isMasked }: Props = $props();

  const shownMax = 6;
  let query = $state('');
  const found = $derived(
    guests.filter(({ name, number }) =>
      `${name} ${number}`.toLowerCase().includes(query.trim().toLowerCase()),
    ),
  );
</script>

<div class="row spread">
  <h4><Text value="{guests.length} waiting" /></h4>
  {#if found.length > 1}
    <button class="compact" type="button" onclick={() => actions.admit(found.map(({ id }) => id))}>
      <Text value="Let all {found.length} in" />
    </button>
  {/if}
</div>
{#if guests.length > shownMax || query !== ''}
  <input
    type="search"
    aria-label="Find a guest who waits"
    placeholder="Find by name or number"
    bind:value={query}
  />
{/if}
<ul>
  {#each found.slice(0, shownMax) as guest (guest.id)}
    {const name = $derived(isMasked ? maskText(guest.name) : guest.name)}
    <li class="listed">
      <div>
        <bdi><Text value={name} /></bdi>
        <span class="small soft">
          <Text value="number {guest.number}{guest.wiped ? ', says its disk was wiped' : ''}" />
        </span>
      </div>
      <button type="button" aria-label="Refuse {name}" onclick={() => actions.remove(guest.id)}>
        Refuse
      </button>
      <button
        class="primary"
        type="button"
        aria-label="Let in: {name}"
        onclick={() => actions.admit([guest.id])}
      >
        Let in
      </button>
    </li>
  {/each}
</ul>
{#if found.length > shownMax}
  <p class="small soft">
    <Text value="And {found.length - shownMax} more." />
  </p>
{/if}

<style>
  h4 {
    margin: 0;
  }
</style>
