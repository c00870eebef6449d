<script lang="ts">
  import type { Snippet } from 'svelte';
  import { getSiteAddress } from '#ui/base/addresses/site-address-context.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import SignalingNote from '#ui/cluster/status/SignalingNote.svelte';
  import SeatStepper from '#ui/panels/epoch/SeatStepper.svelte';
  import { getPeopleSheetOpener } from '#ui/panels/people/people-sheet-context.ts';
  import EmptyLobbyHelp from './EmptyLobbyHelp.svelte';
  import { guestReachOf } from './join-help.ts';
  import JoinHelp from './JoinHelp.svelte';
  import { linkSummaryOf, membersWithOwnDevice, pairLinkQualitiesOf } from './link-quality.ts';
  import LobbyLinkQuality from './LobbyLinkQuality.svelte';
  import LobbyMembers from './LobbyMembers.svelte';
  import { lobbyPlacesOf } from './lobby-places.ts';
  import LobbyRing from './LobbyRing.svelte';
  import { describeAttendance, describeSeats } from './lobby-text.ts';
  import type { LobbyActions, LobbyView } from './lobby-view.ts';
  import { describeMemberPairs, describeReachability, memberPairs } from './member-pairs.ts';

  /** Who is here and which seats are free, as a sentence and a ring. *Details* has the links between the devices. */
  interface Props {
    readonly view: LobbyView;
    readonly actions: LobbyActions;
    /** Renders the status line about the protocol code that students have written. */
    readonly files: Snippet;
  }
  const { view, actions, files }: Props = $props();
  const { header, members, hall, seatPlan } = $derived(view);
  const isJoining = $derived(header.phase === 'joining');
  const joiningText = $derived(
    header.facilitation.mayMove
      ? 'No facilitator answers. Wait for one, or move to a new room.'
      : 'This device is connecting to the room. Keep this page open.',
  );
  let isDetailsOpen = $state(false);

  const opener = getPeopleSheetOpener();
  const door = $derived(opener());
  /** The members that have their own device. Bots are excluded, because they run in a person's tab. */
  const devices = $derived(membersWithOwnDevice(members));
  const site = getSiteAddress();
  const pairs = $derived(
    pairLinkQualitiesOf(devices, guestReachOf(site())).filter(
      ({ linked }) => linked || !header.relayed,
    ),
  );
  const links = $derived(linkSummaryOf(pairs));
</script>

<div class="sentence stack tight">
  <div class="stack tight" role="status">
    <h1 class="number">
      <Text value={isJoining ? 'Joining…' : describeAttendance(members, hall)} />
    </h1>
    <p class="soft number">
      <Text value={isJoining ? joiningText : describeSeats(view)} />
    </p>
  </div>
  <EmptyLobbyHelp {view} />
  {#if door && door.waiting > 0}
    <button class="door wash-unknown" type="button" aria-haspopup="dialog" onclick={door.open}>
      <Icon name="hand" size={18} />
      <Text value="{door.waiting} {door.waiting === 1 ? 'waits' : 'wait'} at the door" />
    </button>
  {/if}
</div>

<div class="ring">
  {#if !isJoining}<LobbyRing places={lobbyPlacesOf(view)} />{/if}
</div>
{@render files()}

<div class="foot row">
  {#if header.facilitator}<SeatStepper plan={seatPlan} onChoose={actions.chooseSeats} />{/if}
  <p class="small number tone-{links?.tone}"><Text value={links?.text ?? ''} /></p>
  <button type="button" aria-haspopup="dialog" onclick={() => (isDetailsOpen = true)}>
    <Icon name="details" />Details
  </button>
</div>

{#if isDetailsOpen}
  <Sheet title="Details" onClose={() => (isDetailsOpen = false)}>
    <LobbyMembers {members} />
    <p role="status">
      <Text
        value={
          header.relayed ? describeReachability(members) : describeMemberPairs(memberPairs(members))
        }
      />
    </p>
    {#if devices.length > 1}
      <LobbyLinkQuality
        {header}
        members={devices}
        {pairs}
        seats={seatPlan.size}
        onAdopt={actions.chooseProfile}
      />
    {/if}
    {#if header.facilitator}<JoinHelp url={header.inviteUrl} open={false} />{/if}
    <div class="row wrap spread">
      <a class="button" href="#/preflight" target="_blank">Check this device</a>
      <SignalingNote signaling={header.signaling} />
    </div>
  </Sheet>
{/if}

<style>
  .sentence {
    padding: var(--pad) var(--pad) 0;
  }

  h1 {
    font-size: clamp(1.25rem, 2.1vw, 2.25rem);
  }

  .door {
    justify-self: start;
    border-color: var(--unknown);
  }

  .ring {
    position: relative;
    flex: 1;
    min-height: 48px;
    margin: 0 var(--s2) calc(var(--pad) / 2);
  }

  .foot {
    padding: var(--s3) var(--pad);
    border-top: 1px solid var(--line);
  }

  .foot p {
    flex: 1;
    line-height: 1.2;
    text-align: right;
  }

  @media (--phone) {
    .sentence p {
      font-size: var(--t-s);
    }

    .foot {
      gap: var(--s1);
      padding: var(--s1) var(--s2);
    }

    .foot p {
      font-size: var(--t-xs);
    }

    .foot > button {
      padding-inline: var(--s2);
    }

    .foot > button :global(svg) {
      display: none;
    }
  }
</style>
