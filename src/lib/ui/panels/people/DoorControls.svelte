<script lang="ts">
  import type { Door } from '#signaling/rules/signed-policy.ts';
  import type { DoorGuest, DoorView } from './door-view.ts';
  import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import PrivateDemoNote from '#ui/panels/facilitator/PrivateDemoNote.svelte';
  import EmptyStoreWarning from './EmptyStoreWarning.svelte';
  import { maskText } from './people-view.ts';
  import WaitingGuests from './WaitingGuests.svelte';

  /** Admission controls: the entry policy, the waiting guests, and bulk removal. */
  interface Props {
    readonly door: DoorView;
    readonly inHall: readonly DoorGuest[];
    readonly actions: Pick<
      FacilitatorActions,
      'setEntry' | 'admit' | 'remove' | 'removeAll' | 'removalEmptiesStore'
    >;
    /** Whether names are masked, so that the audience cannot read them. */
    readonly isMasked: boolean;
  }
  const { door, inHall, actions, isMasked }: Props = $props();

  /** All guests in order of arrival. A guest listed in both the room and the hall appears once, with the earlier time. */
  const guests = $derived.by(() => {
    const all = [...door.guests, ...inHall].sort((a, b) => a.since - b.since);
    const firsts = new Map(all.toReversed().map((guest) => [guest.id, guest]));
    return all.filter((guest) => firsts.get(guest.id) === guest);
  });

  const entries = [
    { entry: 'open', title: 'Open', why: 'Anybody with the code or the link can enter.' },
    { entry: 'approval', title: 'Approve each', why: 'Newcomers wait until you let them in.' },
    {
      entry: 'locked',
      title: 'Locked',
      why: 'Only the people on your list can enter, also the absent ones. Remove those whom you do not know.',
    },
  ] as const satisfies readonly { entry: Door['entry']; title: string; why: string }[];
  const chosen = $derived(entries.findIndex(({ entry }) => entry === door.entry));

  /** The cut-off for bulk removal: the id of the last guest to keep, `none` to keep nobody, or empty if not chosen. */
  let last = $state('');
  const later = $derived.by(() => {
    const index = guests.findIndex(({ id }) => id === last);
    return index >= 0 || last === 'none' ? guests.slice(index + 1).map(({ id }) => id) : [];
  });
  const time = new Intl.DateTimeFormat(undefined, { timeStyle: 'medium' });

  function removeLater(event: SubmitEvent): void {
    event.preventDefault();
    void actions.removeAll(later);
    last = '';
  }
</script>

<section class="stack" aria-labelledby="people-door">
  <h3 id="people-door">Who can enter</h3>
  <PrivateDemoNote />
  <SegmentedControl
    label="Who can enter"
    options={entries.map(({ title }) => title)}
    {chosen}
    onChoose={(index) => actions.setEntry(entries[index]?.entry ?? door.entry)}
  />
  <p class="small soft"><Text value={entries[chosen]?.why} /></p>
  {#if door.entry === 'open' && door.isAllowListOnly}
    <p class="small soft">
      The device that opened the room lets newcomers in, and keeps the removed out.
    </p>
  {/if}

  {#if door.waiting.length > 0}
    <WaitingGuests guests={door.waiting} {actions} {isMasked} />
  {/if}

  {#if door.unlinked.length > 0}
    <button class="danger" type="button" onclick={() => actions.removeAll(door.unlinked)}>
      <Text value="Remove {pluralize(door.unlinked.length, 'guest')} without a link" />
    </button>
    {#if actions.removalEmptiesStore(door.unlinked)}<EmptyStoreWarning />{/if}
  {/if}
  {#if guests.length > 1}
    <form class="with-button" onsubmit={removeLater}>
      <label for="door-last">Remove all who came after</label>
      <select id="door-last" bind:value={last}>
        <option value="">Choose a person</option>
        <option value="none">The start of the room</option>
        {#each guests.slice(0, -1) as { id, name, since } (id)}
          <option value={id} translate="no">
            {isMasked ? maskText(name) : name} ({time.format(since)})
          </option>
        {/each}
      </select>
      <button class="danger" disabled={later.length === 0}>
        <Text value="Remove{later.length > 0 ? ` ${later.length}` : ''}" />
      </button>
    </form>
    {#if actions.removalEmptiesStore(later)}<EmptyStoreWarning />{/if}
    {#if later.length > 0 && door.unlinked.length > 0}
      <p class="small soft">The guests without a link go too.</p>
    {/if}
  {/if}
  {#if door.entry === 'open' && (later.length > 0 || door.unlinked.length > 0)}
    <p class="small soft">Newcomers then need your approval. You can undo the removal.</p>
  {/if}
</section>
