<script lang="ts">
  import type { MemberId } from '#protocols/shared/contract/ids.ts';
  import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
  import ConfirmButton from '#ui/base/kit/controls/ConfirmButton.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import SecondDevicePairing from './SecondDevicePairing.svelte';
  import type { PeopleSheetView } from './people-view.ts';

  /** Lists the facilitators. The founder adds and withdraws deputies here. */
  interface Props {
    readonly view: Pick<PeopleSheetView, 'header' | 'members'>;
    readonly actions: FacilitatorActions;
    /** Formats a name for display. It masks the name if the audience must not read it. */
    readonly displayName: (name: string) => string;
  }
  const { view, actions, displayName }: Props = $props();
  const { facilitators, isFounder, mayAddDeputy, pairing } = $derived(view.header.facilitation);
  const id = $props.id();

  const guests = $derived(view.members.filter(({ facilitator, bot }) => !facilitator && !bot));
  let chosenId = $state<MemberId | ''>('');
  const chosen = $derived(guests.find((guest) => guest.id === chosenId));
</script>

<section class="stack" aria-labelledby={id}>
  <h3 {id}>Facilitators</h3>
  <p class="small soft">
    <Text
      value="A deputy has all controls, but cannot remove a facilitator or make deputies.
      {isFounder ? 'If all facilitators are gone, nobody gets the room.' : ''}"
    />
  </p>
  <ul>
    {#each facilitators as one (one.id)}
      {const name = $derived(one.mine ? one.name : displayName(one.name))}
      <li class="listed">
        <span>
          <bdi><Text value={name} /></bdi>
          <span class="small soft">
            <Text
              value={[one.mine && 'you', one.role, !one.isHere && 'absent']
                .filter(Boolean)
                .join(', ')}
            />
          </span>
        </span>
        {#if isFounder && !one.mine}
          <button
            type="button"
            aria-label="Withdraw {name}"
            onclick={() => actions.withdraw(one.id)}
          >
            Withdraw
          </button>
        {/if}
      </li>
    {/each}
  </ul>
  {#if mayAddDeputy}
    <SecondDevicePairing
      {pairing}
      inviteUrl={view.header.inviteUrl}
      isRunning={view.header.phase === 'running'}
      {actions}
      {displayName}
    />
    {#if guests.length > 0 && pairing.step === 'idle'}
      <div class="with-button">
        <select aria-label="Person for a new deputy" bind:value={chosenId}>
          <option value="">Choose a person…</option>
          {#each guests as guest (guest.id)}
            <option value={guest.id} translate="no">
              {displayName(guest.name)}
            </option>
          {/each}
        </select>
        <ConfirmButton
          label="Make deputy"
          confirm="Give all controls?"
          disabled={!chosen}
          onConfirm={() => chosen && actions.delegate(chosen.id)}
        />
      </div>
    {/if}
  {:else if isFounder}
    <p class="small">The list is full. Withdraw a deputy before you add another one.</p>
  {/if}
</section>
