<script lang="ts">
  import type { BotsView } from '#ui/panels/bots/bot-seats.ts';
  import type { RoomSplitView } from './room-split-view.ts';
  import type { HallStatus } from '#ui/cluster/status/hall-status.ts';
  import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
  import type { LobbyMember } from '#ui/cluster/model/members.ts';
  import { membersWithOwnDevice } from './link-quality.ts';
  import type { LobbyActions } from './lobby-view.ts';
  import type { Snippet } from 'svelte';
  import HallSwitch from '#ui/panels/facilitator/HallSwitch.svelte';
  import Icon from '#ui/base/kit/Icon.svelte';
  import Invite from './Invite.svelte';
  import LobbyGroups from './LobbyGroups.svelte';
  import LobbyLinks from './LobbyLinks.svelte';
  import LobbyMembers from './LobbyMembers.svelte';
  import LobbyStart from './LobbyStart.svelte';
  import LobbyLinkQuality from './LobbyLinkQuality.svelte';
  import PeopleButton from '#ui/panels/people/PeopleButton.svelte';
  import RoomNotes from '#ui/cluster/status/RoomNotes.svelte';
  import SignalingNote from '#ui/cluster/status/SignalingNote.svelte';
  import ThemeToggle from '#ui/base/kit/ThemeToggle.svelte';
  import { describeAttendance } from './lobby-text.ts';
  import Wordmark from '#ui/base/kit/Wordmark.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** The facilitator's lobby before the first epoch, and everybody's while the room is split into groups. */
  interface Props {
    readonly header: RoomHeader;
    readonly members: readonly LobbyMember[];
    readonly actions: LobbyActions;
    /** Why Start cannot be pressed; `null` when it can. */
    readonly startDisabledBecause: string | null;
    readonly split: RoomSplitView;
    readonly bots: BotsView;
    readonly hall: HallStatus;
    /** The button that starts lessons. */
    readonly children: Snippet;
    /** The panels for students' files. */
    readonly files: Snippet;
  }
  const {
    header,
    members,
    actions,
    startDisabledBecause,
    split,
    bots,
    hall,
    children,
    files,
  }: Props = $props();

  /** Only people have devices; a bot runs on one of them. */
  const devices = $derived(membersWithOwnDevice(members));
</script>

<main class:host={header.facilitator}>
  <header class="row loose">
    <Wordmark />
    <SignalingNote signaling={header.signaling} />
    <button class="quiet" type="button" onclick={actions.leave}><Icon name="out" />Leave</button>
    <ThemeToggle />
  </header>

  <section class="invite surface" aria-label="Invitation">
    <Invite code={header.code} url={header.inviteUrl} tabUrl={header.tabUrl} />
  </section>

  <section class="people surface" aria-label="People">
    <div class="row spread">
      <h1><Text value={describeAttendance(members, hall)} /></h1>
      <PeopleButton />
    </div>
    <LobbyMembers {members} />
    {#if !split.groups}{@render files()}{/if}
    {#if members.length > 1 && !split.groups}
      <LobbyLinks {members} relayed={header.relayed} />
      {#if devices.length > 1}
        <LobbyLinkQuality {header} members={devices} onAdopt={actions.chooseProfile} />
      {/if}
    {/if}
    {#if header.facilitator && !header.group}<HallSwitch {hall} onSet={actions.setHall} />{/if}
  </section>

  <section class="start surface" aria-label="Start">
    <RoomNotes {header} {actions} />
    {#if split.groups}
      <LobbyGroups
        groups={split.groups}
        left={split.left}
        facilitator={header.facilitator}
        facilitatorName={header.facilitatorName}
        {actions}
      />
    {:else}
      {#if header.facilitator}
        <div class="lessons row loose wrap">
          {@render children()}<span>Guided experiments and whole workshops. Or play freely:</span>
        </div>
      {/if}
      <LobbyStart {header} {members} {actions} {startDisabledBecause} {split} {bots} {hall} />
    {/if}
  </section>
</main>

<style>
  .lessons {
    margin-bottom: var(--s3);
  }

  main {
    display: grid;
    grid-template-areas:
      'bar bar bar'
      'invite people start';
    grid-template-columns: minmax(320px, 1.1fr) minmax(0, 1fr) minmax(300px, 1fr);
    grid-template-rows: auto 1fr;
    gap: var(--s4);
    min-height: 100dvh;
    width: min(1440px, 100%);
    margin: 0 auto;
    padding: var(--s2) var(--s4) var(--s4);
    align-items: start;
  }

  header {
    grid-area: bar;
    font-size: var(--t-l);
  }

  header button {
    margin-left: auto;
    font-size: var(--t-m);
  }

  section {
    display: grid;
    gap: var(--s4);
    padding: var(--s4);
  }

  h1 {
    font-size: var(--t-xl);
    font-variant-numeric: tabular-nums;
  }

  @media (max-width: 1020px) {
    main {
      grid-template-areas:
        'bar bar'
        'invite people'
        'start start';
      grid-template-columns: minmax(280px, 0.8fr) minmax(0, 1fr);
      grid-template-rows: auto;
    }

    /* Guests only wait, so their invitation comes last. */
    main:not(.host) {
      grid-template-areas:
        'bar bar'
        'start people'
        'invite people';
      grid-template-rows: auto auto 1fr;
    }
  }

  @media (--narrow) {
    main,
    main:not(.host) {
      grid-template-areas: 'bar' 'start' 'people' 'invite';
      grid-template-columns: minmax(0, 1fr);
      grid-template-rows: auto;
      padding: var(--s2) var(--s3) var(--s4);
    }

    header {
      flex-wrap: wrap;
    }

    header :global(.note.bad) {
      order: 1;
      flex-basis: 100%;
    }

    /* A facilitator with a phone shows the code first. */
    main.host {
      grid-template-areas: 'bar' 'invite' 'people' 'start';
    }
  }

  .invite {
    grid-area: invite;
  }

  .people {
    grid-area: people;
  }

  /* Not a grid, in which the button Start could not leave its cell to stay in sight. */
  .start {
    display: flex;
    flex-direction: column;
    grid-area: start;
  }
</style>
