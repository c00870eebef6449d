<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import MenuGroup from '#ui/base/kit/overlays/MenuGroup.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import SeatTransfers from '#ui/panels/bots/SeatTransfers.svelte';
  import KeepWritingSwitch from '#ui/panels/controls/KeepWritingSwitch.svelte';
  import HallSwitch from '#ui/panels/facilitator/HallSwitch.svelte';
  import BarMenu from '#ui/panels/layout/BarMenu.svelte';
  import { getPeopleSheetOpener } from '#ui/panels/people/people-sheet-context.ts';
  import SplitButton from '#ui/screens/groups/SplitButton.svelte';
  import { addsPhones } from './guests/guest-view.ts';
  import type { RoomSheet } from './RoomSheets.svelte';
  import type { RoomActions, RoomView } from './room-view.ts';

  /** The menu *Room* of a running room. */
  interface Props {
    readonly view: RoomView;
    readonly actions: RoomActions;
    /** The facilitator's tools that the bar does not show, if there are any. */
    readonly tools: Snippet | undefined;
    /** Whether *Keep writing* stands beside those tools, because the dock is too narrow for it. */
    readonly offersKeepWriting: boolean;
    /** Whether the menu shows *Invite*, because the bar does not show the room's code. */
    readonly offersInvite: boolean;
    /** A facilitator's buttons for activities, the wall and the remote. */
    readonly menuItems: Snippet;
    readonly onSheet: (sheet: RoomSheet) => void;
  }
  const { view, actions, tools, offersKeepWriting, offersInvite, menuItems, onSheet }: Props =
    $props();
  const { header, seatTransfers } = $derived(view);
  const { isByHand, mayStopClocks } = $derived(header.facilitation);
  const timeTravel = getTimeTravel();
  const isPast = $derived(timeTravel().picture !== null);
  const people = getPeopleSheetOpener();
  const behindPeople = $derived.by(() => {
    const opener = tools && people();
    return opener ? opener.waiting + opener.hands + opener.flooding : 0;
  });
</script>

{#snippet opens(sheet: RoomSheet, icon: 'epoch' | 'qr' | 'record' | 'person', label: string)}
  <button type="button" aria-haspopup="dialog" onclick={() => onSheet(sheet)}>
    <Icon name={icon} /><Text value={label} />
  </button>
{/snippet}

<BarMenu
  label="Room"
  guide="leading-a-workshop#a-room-without-a-lesson"
  waiting={seatTransfers.length + behindPeople}
  onLegend={() => onSheet('legend')}
  onPicture={() => onSheet('picture')}
  onLeave={actions.leave}
>
  {#if header.facilitator}
    {#if tools}
      <MenuGroup title="Lead the room">
        {@render tools()}
        {#if offersKeepWriting}
          <fieldset disabled={isPast}>
            <KeepWritingSwitch
              isOn={header.writing !== 'off'}
              blocker={header.writingBlocker}
              onChange={actions.keepWriting}
            />
          </fieldset>
        {/if}
      </MenuGroup>
    {/if}
    <MenuGroup title="The cluster">
      <fieldset disabled={isPast}>
        {#if seatTransfers.length > 0}
          <SeatTransfers {seatTransfers} onTransfer={actions.giveSeat} />
        {/if}
        {#if header.frozen}
          <button
            type="button"
            title="Everybody lets the messages and timers of their own replica happen, one by one"
            onclick={() => (isByHand ? actions.freeze(true) : actions.playByHand())}
          >
            <Icon name={isByHand ? 'snow' : 'hand'} />
            <Text value={isByHand ? 'Take time back' : 'Hand time over'} />
          </button>
        {/if}
        {@render opens('epoch', 'epoch', 'Change the cluster…')}
        <button type="button" onclick={actions.healAll}>
          <Icon name="heal" />Heal all links, clocks and disks
        </button>
        <button type="button" onclick={() => actions.allowLies(!header.lies)}>
          <Icon name="mask" /><Text value={header.lies ? 'Forbid lies' : 'Allow lies'} />
        </button>
        <button
          type="button"
          title="Whether all clocks stand still while somebody holds a message under “Messages”"
          onclick={() => actions.allowClockStops(!mayStopClocks)}
        >
          <Icon name="pause" />
          <Text
            value={mayStopClocks ? 'Forbid stopping the clocks' : 'Allow stopping the clocks'}
          />
        </button>
      </fieldset>
    </MenuGroup>
    <MenuGroup title="Workshop">
      <fieldset disabled={isPast}>
        <SplitButton />
        {@render menuItems()}
        <div class="hall"><HallSwitch hall={view.hall} onSet={actions.setHall} /></div>
      </fieldset>
    </MenuGroup>
  {/if}
  {#snippet screenItems()}
    {#if view.suggestion?.isClosed}
      <button type="button" onclick={() => actions.setSuggestionsClosed(false)}>
        <Icon name="help" />Show suggestions
      </button>
    {/if}
    {#if offersInvite}
      {@render opens('invite', 'qr', addsPhones(header) ? 'Add your phone…' : 'Invite…')}
    {/if}
    {@render opens('recording', 'record', 'Recording…')}
    {#if !header.facilitator && !header.group}
      {@render opens('facilitators', 'person', 'Facilitators…')}
    {/if}
  {/snippet}
</BarMenu>

<style>
  /* The fieldset only disables the buttons while the user views the past. It must not affect the layout. */
  fieldset {
    display: contents;
  }

  .hall {
    padding: 0 var(--s2) var(--s1);
  }
</style>
