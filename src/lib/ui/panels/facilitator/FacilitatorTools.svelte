<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { SeatTransfer } from '#ui/panels/bots/bot-seats.ts';
  import type { HallStatus } from '#ui/cluster/status/hall-status.ts';
  import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
  import type { LobbyMember } from '#ui/cluster/model/members.ts';
  import type { SeatView } from '#ui/cluster/model/seat-view.ts';
  import type { FacilitatorActions } from './facilitator-actions.ts';
  import EpochSheet from '#ui/panels/epoch/EpochSheet.svelte';
  import Icon from '#ui/base/kit/Icon.svelte';
  import Menu from '#ui/base/kit/Menu.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import PartitionButton from '#ui/panels/controls/PartitionButton.svelte';
  import SeatTransfers from '#ui/panels/bots/SeatTransfers.svelte';
  import FreezeButton from './FreezeButton.svelte';
  import HallSwitch from './HallSwitch.svelte';

  /** The tools that only a facilitator has: *Freeze*, and the other actions under *Room*. */
  interface Props {
    readonly header: RoomHeader;
    readonly members: readonly LobbyMember[];
    /** The voters of the running epoch. */
    readonly seats: readonly SeatView[];
    readonly seatTransfers: readonly SeatTransfer[];
    readonly hall: HallStatus;
    readonly actions: FacilitatorActions;
    /** More buttons for the menu. */
    readonly children?: Snippet | undefined;
  }
  const { header, members, seats, seatTransfers, hall, actions, children }: Props = $props();
  const { isByHand } = $derived(header.facilitation);
  let planning = $state(false);
</script>

<FreezeButton isFrozen={header.frozen} onFreeze={actions.freeze} />

<Menu label="Room" icon="sliders" waiting={seatTransfers.length}>
  {#if seatTransfers.length > 0}<SeatTransfers {seatTransfers} onTransfer={actions.giveSeat} />{/if}
  {#if header.frozen}
    <button
      type="button"
      title="Everybody lets the messages and timers of their own replica happen, one by one"
      onclick={() => (isByHand ? actions.freeze(true) : actions.playByHand())}
    >
      <Icon name={isByHand ? 'snow' : 'groups'} />
      <Text value={isByHand ? 'Take time back' : 'Hand time to the people'} />
    </button>
  {/if}
  {@render children?.()}
  <button type="button" aria-haspopup="dialog" onclick={() => (planning = true)}>
    <Icon name="epoch" />New epoch
  </button>
  <PartitionButton
    {seats}
    quorum={header.quorum}
    partition={header.partition}
    onPartition={actions.partition}
  />
  <button type="button" onclick={actions.healAll}>
    <Icon name="heal" />Heal all links, clocks and disks
  </button>
  <button type="button" onclick={() => actions.allowLies(!header.lies)}>
    <Icon name="mask" /><Text value={header.lies ? 'Forbid lies' : 'Allow lies'} />
  </button>
  <button
    type="button"
    title={header.recorded
      ? 'All tabs delete what they have recorded'
      : 'Each replica is recorded from its next start'}
    onclick={() => actions.record(!header.recorded)}
  >
    <Icon name="record" /><Text value={header.recorded ? 'Stop recording' : 'Record again'} />
  </button>
  {#if !header.group}<div class="hall"><HallSwitch {hall} onSet={actions.setHall} /></div>{/if}
</Menu>

{#if planning}
  <EpochSheet
    {header}
    {members}
    {seats}
    onClose={() => (planning = false)}
    onPlan={(plan) => {
      planning = false;
      actions.changeCluster(plan);
    }}
  />
{/if}

<style>
  .hall {
    padding: 0 var(--s2) var(--s1);
    border-top: 1px solid var(--line);
  }
</style>
