<script lang="ts">
  import { roomFamilies } from '#protocols/registry.ts';
  import { limits } from '#protocols/shared/contract/limits.ts';
  import type { BotsView } from '#ui/panels/bots/bot-seats.ts';
  import type { RoomSplitView } from './room-split-view.ts';
  import type { HallStatus } from '#ui/cluster/status/hall-status.ts';
  import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
  import type { LobbyMember } from '#ui/cluster/model/members.ts';
  import {
    membersWithOwnDevice,
    pairLinkQualitiesOf,
    proposedTimingProfile,
  } from './link-quality.ts';
  import type { LobbyActions } from './lobby-view.ts';
  import BotSeats from '#ui/panels/bots/BotSeats.svelte';
  import Icon from '#ui/base/kit/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import TimingProfilePicker from '#ui/panels/epoch/TimingProfilePicker.svelte';
  import ProtocolPicker from '#ui/panels/epoch/ProtocolPicker.svelte';
  import SplitRoomSheet from './SplitRoomSheet.svelte';
  import { formatMemberNames, describeOwnGroup } from './lobby-text.ts';

  /** The choice of a seat, the protocol and the timing profile, and the button that starts the first epoch. */
  interface Props {
    readonly header: RoomHeader;
    readonly members: readonly LobbyMember[];
    readonly actions: LobbyActions;
    readonly startDisabledBecause: string | null;
    readonly split: RoomSplitView;
    readonly bots: BotsView;
    readonly hall: HallStatus;
  }
  const { header, members, actions, startDisabledBecause, split, bots, hall }: Props = $props();

  const willing = $derived(members.filter((one) => one.wantsSeat && one.hasLinked).length);
  const leftOut = $derived(members.filter((one) => one.wantsSeat && !one.hasLinked));
  const seats = $derived(Math.min(willing, limits.votersMax));
  let isStarting = $state(false);
  async function start() {
    isStarting = true;
    await actions.start();
    isStarting = false;
  }
  let splitting = $state(false);
  const me = $derived(members.find((member) => member.mine));
</script>

{#if header.group && header.facilitator}<p><Text value={describeOwnGroup(header)} /></p>{/if}
{#if me}
  <fieldset class="cards">
    <legend><Text value="You, {me.name}" /></legend>
    <label class:chosen={me.wantsSeat}>
      <input type="radio" name="seat" checked={me.wantsSeat} onchange={actions.takeSeat} />
      <span><strong>Take a seat.</strong> This tab is a replica: it keeps a copy of the data.</span>
    </label>
    <label class:chosen={!me.wantsSeat}>
      <input type="radio" name="seat" checked={!me.wantsSeat} onchange={actions.beScreen} />
      <span><strong>Be a screen.</strong> It watches and sends commands (for a projector).</span>
    </label>
  </fieldset>
{/if}
{#if header.facilitator}
  <BotSeats view={bots} onAdd={actions.addBots} onRemove={actions.remove} />
{/if}
<ProtocolPicker
  families={roomFamilies}
  chosen={header.protocol}
  {seats}
  onChoose={actions.chooseProtocol}
  switches={header.switches}
  onToggle={actions.turnSwitch}
  fixed={!header.facilitator}
/>
<TimingProfilePicker
  protocol={header.protocol}
  chosen={header.profile}
  onChoose={actions.chooseProfile}
  measured={proposedTimingProfile(pairLinkQualitiesOf(membersWithOwnDevice(members)))}
  fixed={!header.facilitator}
/>
{#if header.facilitator}
  <label class="checkable">
    <input
      type="checkbox"
      checked={header.recorded}
      onchange={() => actions.record(!header.recorded)}
    />
    Record what all replicas do, to play the run again later
  </label>
  <div id="start-room" class="go stack">
    <button
      class="primary"
      type="button"
      disabled={startDisabledBecause !== null || isStarting}
      aria-describedby="start-note"
      onclick={start}
    >
      <Text
        value="Start {leftOut.length > 0
          ? `without ${formatMemberNames(leftOut)}`
          : header.protocolTitle}"
      />
    </button>
    {#if startDisabledBecause !== null}
      <p id="start-note" class="number"><Text value={startDisabledBecause} /></p>
    {:else if hall.count > 0}
      <p id="start-note" role="status">
        <Text
          value={isStarting
            ? 'Devices from the hall connect to the others…'
            : 'People from the hall get the free seats, raised hands first.'}
        />
      </p>
    {:else if leftOut.length > 0}
      <p id="start-note">
        <Text
          value="There is no link to {formatMemberNames(
            leftOut,
          )} yet. People without a link get no seat;
          they can watch when it is there."
        />
      </p>
    {:else if willing > seats}
      <p id="start-note" class="number">
        <Text
          value="The first {seats} of {willing} get a seat. The others watch and send commands."
        />
      </p>
    {/if}
  </div>
  {#if !header.group}
    <div class="groups stack">
      <button
        class="split"
        type="button"
        aria-haspopup="dialog"
        aria-describedby="split-why"
        disabled={split.disabledBecause !== null}
        onclick={() => (splitting = true)}
      >
        <Icon name="groups" />Split into groups
      </button>
      <p id="split-why" class="small soft">
        <Text
          value={split.disabledBecause ??
            'Groups are drawn at random. Each gets its own room and cluster.'}
        />
      </p>
    </div>
  {/if}
{/if}

{#if splitting}
  <SplitRoomSheet
    {split}
    onClose={() => (splitting = false)}
    onSplit={(groups) => {
      splitting = false;
      actions.split(groups);
    }}
  />
{/if}

<style>
  .go,
  .groups {
    text-align: center;
  }

  /* The choices above it are higher than a laptop's screen. */
  .go {
    position: sticky;
    bottom: 0;
    margin-block: calc(-1 * var(--s2));
    padding-block: var(--s2);
    background: var(--surface);
  }

  :global(html:has(#start-room)) {
    scroll-padding-bottom: 8rem;
  }

  .go .primary {
    min-height: 56px;
    font-size: var(--t-l);
  }
</style>
