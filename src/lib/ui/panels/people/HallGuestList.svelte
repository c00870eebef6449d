<script lang="ts">
  import type { MemberId } from '#protocols/shared/contract/ids.ts';
  import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { HallGuestView, HallStatus } from '#ui/cluster/status/hall-status.ts';
  import { personViewOfGuest, findHallGuests } from './people-view.ts';
  import PersonRow from './PersonRow.svelte';

  /** The guests of the hall in the sheet *People*. There may be a thousand, so it lists a few and has a search. */
  interface Props {
    readonly hall: HallStatus;
    readonly actions: FacilitatorActions;
    /** Whether names are masked, so that the audience cannot read them. */
    readonly isMasked: boolean;
  }
  const { hall, actions, isMasked }: Props = $props();

  const shownMax = 20;
  /** One press gives seats to at most this many guests with a raised hand. */
  const servedMax = 5;
  let query = $state('');
  const found = $derived(findHallGuests(hall, query));
  const served = $derived(hall.hands.slice(0, servedMax));
  const maySeat = $derived(hall.isOpen && !hall.isInLesson);

  let isSeating = $state(false);
  let problem = $state('');
  async function seat(guests: readonly MemberId[], substitutes: readonly MemberId[] = []) {
    isSeating = true;
    problem = await actions.giveSeats(guests, substitutes);
    isSeating = false;
  }

  const remarksOf = (guest: HallGuestView): string[] =>
    [
      guest.isHandRaised && 'hand raised',
      guest.hasMissedCall && 'did not connect',
      guest.isWatching && 'a screen',
      guest.isFlooding && 'sends too much',
    ].filter((remark) => remark !== false);
</script>

<section class="stack" aria-labelledby="people-hall">
  <h3 id="people-hall">
    In the hall
    <span class="soft number">
      <Text value="{hall.count} here, {pluralize(hall.hands.length, 'hand')} raised" />
    </span>
  </h3>
  <label class="checkable">
    <input
      type="checkbox"
      checked={hall.mayWrite}
      onchange={() => actions.allowHallWrites(!hall.mayWrite)}
    />
    Let the hall write to the cluster
  </label>
  {#if hall.isInLesson}
    <p class="small soft">Each lesson gives out the seats. Raised hands count there.</p>
  {:else if maySeat && served.length > 0}
    <button
      class="primary"
      type="button"
      disabled={isSeating}
      onclick={() => seat(served, hall.hands.slice(servedMax))}
    >
      <Text
        value={
          served.length === 1
            ? 'Give a seat to the raised hand'
            : `Give seats to the first ${served.length} raised hands`
        }
      />
    </button>
  {/if}
  <p class={['small', { 'tone-fail': !isSeating }]} role="status">
    {#if isSeating}
      <Text value="Their devices connect to the others…" />
    {:else if problem}
      <Text value={problem} />
    {/if}
  </p>
  <input
    type="search"
    aria-label="Find somebody in the hall"
    placeholder="Find by name"
    autocomplete="off"
    bind:value={query}
  />
  <ul>
    {#each found.slice(0, shownMax) as guest (guest.id)}
      {const mayCome = $derived(maySeat && guest.isPresent && !guest.isWatching && !isSeating)}
      <PersonRow
        person={personViewOfGuest(guest)}
        remarks={remarksOf(guest)}
        move={mayCome ? { label: 'Give a seat', press: () => void seat([guest.id]) } : null}
        {actions}
        {isMasked}
      />
    {/each}
  </ul>
  {#if found.length > shownMax}
    <p class="small soft">
      <Text value="And {found.length - shownMax} more. Find them by name." />
    </p>
  {:else if found.length === 0 && query !== ''}
    <p class="small soft">Nobody in the hall has such a name.</p>
  {/if}
</section>

<style>
  [role='status']:empty {
    display: none;
  }

  ul {
    max-height: 44dvh;
    overflow-y: auto;
    border-bottom: 1px solid var(--line);
  }
</style>
