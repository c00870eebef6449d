<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { defaultProtocol } from '#protocols/registry.ts';
  import type { RoomActions } from '#ui/screens/room/view.ts';
  import type { LobbyActions } from '#ui/screens/lobby/view.ts';
  import type { MoveActions } from '#ui/cluster/status/facilitation.ts';
  import { setShown } from '#ui/cluster/model/foreign/context.ts';
  import { setPeople } from '#ui/cluster/model/people-context.ts';
  import Icon from '#ui/base/kit/Icon.svelte';
  import { keyAction } from '#ui/base/kit/keys.ts';
  import { media } from '#ui/base/kit/styles/media.ts';
  import BlankWall from '#ui/panels/people/BlankWall.svelte';
  import { setPeopleOpener } from '#ui/panels/people/context.ts';
  import PeopleSheet from '#ui/panels/people/PeopleSheet.svelte';
  import DeviceSheet from '#ui/panels/people/DeviceSheet.svelte';
  import GuestLobby from '#ui/screens/lobby/GuestLobby.svelte';
  import Lobby from '#ui/screens/lobby/Lobby.svelte';
  import { arrivalsOf } from '#ui/screens/lobby/lobby-words.ts';
  import WallLobby from '#ui/screens/lobby/WallLobby.svelte';
  import PeopleButton from '#ui/panels/people/PeopleButton.svelte';
  import RoomNotes from '#ui/cluster/status/RoomNotes.svelte';
  import ScreenNote from '#ui/screens/room/ScreenNote.svelte';
  import { setRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import LessonPicker from '#features/workshop/ui/lessons/picker/LessonPicker.svelte';
  import ResultsButton from '#features/workshop/ui/lessons/room/ResultsButton.svelte';
  import Clicker from '#features/workshop/ui/remote/Clicker.svelte';
  import RemoteButton from '#features/workshop/ui/remote/RemoteButton.svelte';
  import RemoteScreen from '#features/workshop/ui/remote/RemoteScreen.svelte';
  import RoomSlide from '#app/room/RoomSlide.svelte';
  import { fetchPrograms } from '#runtime/tab/programs.ts';
  import { tabNotes } from '#runtime/tab/storage/site-data.ts';
  import { setLookBack } from '#ui/cluster/time/context.ts';
  import Title from '#ui/base/site/Title.svelte';
  import Room from '#ui/screens/room/Room.svelte';
  import { roomHash } from '#ui/base/addresses/addresses.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { getApp } from './context.ts';
  import BanksButton from '#features/banks/ui/BanksButton.svelte';
  import BanksScreen from '#features/banks/ui/BanksScreen.svelte';
  import FilePanels from './FilePanels.svelte';
  import OtherScreens from './OtherScreens.svelte';
  import { saveRun, saveTranscript } from '#ui/screens/saved-run/export.ts';
  import { stepByHand } from '#ui/panels/controls/hand/hand.ts';
  import { recordedSteps } from '#ui/cluster/diagram/recorded-steps.ts';
  import type { RoomScreen } from '#app/room/room-screen.svelte.ts';

  /** The screen of one member: the lobby, the running room, a lesson or the wall. */
  interface Props {
    readonly screen: RoomScreen;
    readonly onLeave: () => void;
    /** `null` if this page cannot wipe the disk. */
    readonly onWipe: (() => void) | null;
    /** Opened by a link to watch: starts as a wall. */
    readonly watching?: boolean;
  }
  const { screen, onLeave, onWipe, watching = false }: Props = $props();

  const app = getApp();
  const view = $derived(screen.view);
  onMount(fetchPrograms);
  setRoomProtocol(() => view?.header.protocol ?? defaultProtocol);
  setShown(() => screen.shown);
  setPeople(() => screen.named);
  setLookBack(() => screen.lookBack);
  const { lessons, printer, banks } = $derived(screen);
  const { lead } = $derived(lessons);
  $effect(() => {
    screen.session.controls.onWipe = onWipe;
  });

  let seatless = $derived(
    view?.members.some(({ mine, wantsSeat }) => mine && !wantsSeat) && !view.header.seated,
  );
  const wallNote = $derived(`synod-wall/${screen.session.id}`);
  /** A facilitator with a seat has asked for the wall. Lessons still show that person's own part. */
  let isWallChosen = $derived(tabNotes.get(wallNote) !== null);
  const isScreen = $derived(
    Boolean(seatless && !lead.isRemote && (watching || view?.header.facilitator || lessons.isOn)),
  );
  const isWall = $derived(isScreen || (isWallChosen && !lessons.isOn));
  const isProjected = $derived(isWall || isWallChosen);
  /** The controls would give away an answer or a secret card. */
  const isHidden = $derived(
    lessons.isOn &&
      (!lessons.workshop ||
        lessons.workshop.earlier !== undefined ||
        (lessons.view !== null &&
          (lessons.view.isHidden || lessons.view.epoch !== view?.header.epoch))),
  );
  const turn = $derived(lessons.view?.turn);
  /** Whether somebody has asked for the controls. Each step of a lesson brings everybody back to it, and to the present. */
  let controls = $state(false);
  $effect(() => {
    if (turn === undefined) return;
    controls = false;
    untrack(() => (app.screens.choose(0), screen.lookBack.live()));
  });

  function showControls(shown: boolean) {
    controls = shown;
    isWallChosen = !shown && !lessons.isOn && isRunning;
    if (isWallChosen) tabNotes.set(wallNote, '');
    else tabNotes.drop(wallNote);
  }

  function openPrinter() {
    controls = false;
    void screen.orders.openPrinter('lock');
  }

  const openBanks: RoomActions['openBanks'] = (owners, plan) => {
    controls = false;
    return screen.orders.openBanks(owners, plan);
  };

  const isFacilitator = $derived(view?.header.facilitator ?? false);
  /** A facilitator's laptop may be at the projector, whatever it shows. */
  const large = new MediaQuery(media['not-phone']);
  const isBlank = $derived(
    Boolean(
      view?.people.isBlank &&
      !lead.isRemote &&
      (isWall || ((seatless || isFacilitator) && large.current)),
    ),
  );
  const shownGame = $derived(controls ? null : banks.game);
  const isRunning = $derived(view?.header.phase === 'running');
  // The start ends the settings of the lobby.
  $effect(() => {
    if (isRunning) controls = false;
  });
  let isPeopleOpen = $state(false);
  const waiting = $derived(view?.door?.waiting.length ?? 0);
  const flooding = $derived(view?.people.all.filter(({ flood }) => flood).length ?? 0);
  const hands = $derived(view && !view.hall.isInLesson ? view.hall.hands.length : 0);
  const open = () => (isPeopleOpen = true);
  setPeopleOpener(() => (isFacilitator ? { open, waiting, flooding, hands } : null));

  function onkeydown(event: KeyboardEvent) {
    if (isFacilitator && keyAction(event, event.target) === 'people') isPeopleOpen = true;
  }

  const seated = $derived(
    lessons.isOn || lead.isRemote || (view?.header.phase === 'running' && view.header.seated),
  );
  $effect(() => {
    app.life.holdScreen(seated);
    return () => app.life.holdScreen(false);
  });

  const move: MoveActions = {
    openNewRoom: () => void app.openNewRoom(),
    acceptInvitation: (invitation) => void app.acceptInvitation(invitation),
    declineInvitation: (from) => screen.session.gossip.invitations.decline(from),
  };

  const room: RoomActions = $derived({
    ...screen.orders,
    ...move,
    perform: (action) => screen.session.controls.perform(action),
    stepByHand: (step) => stepByHand(screen.session, step),
    inquire: (local) => screen.inquire(local),
    saveTranscript: () => void saveTranscript(screen.session),
    findStep: recordedSteps(screen.session),
    saveRun: (options) => saveRun(screen.session, options),
    leave: () => onLeave(),
  });

  const lobby: LobbyActions = $derived({
    ...screen.orders,
    ...move,
    takeSeat: () => screen.session.setWantsSeat(true),
    beScreen: () => {
      screen.session.setWantsSeat(false);
      // The view follows only with the next drawing, which would close a sheet that was opened meanwhile.
      seatless = true;
    },
    hrefOf: (link, route) => roomHash(link, app.rendezvous.place, route),
    leave: () => onLeave(),
  });
</script>

<svelte:window {onkeydown} />

{#snippet toWall()}
  <button type="button" onclick={() => showControls(false)}>
    <Icon name="screen" />Wall screen
  </button>
{/snippet}

{#snippet files()}
  {#if view?.header.protocol === 'own'}<FilePanels {screen} {view} />{/if}
{/snippet}

{#if view}
  <!-- With the name, people can tell several tabs of one room apart. -->
  <Title
    title="{view.members.find(({ mine }) => mine)?.name ?? 'You'} in room {view.header.code}"
  />
  {#if banks.order && controls && !isRunning}
    <OtherScreens {screen} screens={null} toWall={null} onBack={() => (controls = false)} />
  {/if}
  {#if lead.isRemote && (!banks.order || controls)}
    <RemoteScreen
      {screen}
      header={view.header}
      hall={view.hall}
      members={view.members}
      isWallBlank={view.people.isBlank}
      maySleep={app.life.askForScreen}
    />
  {:else if isBlank}
    <BlankWall onShow={isFacilitator ? () => screen.orders.blankWall(false) : null} />
  {:else if banks.order && !controls}
    <BanksScreen {banks} onControls={() => (controls = true)} onEnd={room.callBack} />
  {:else if isHidden || (!controls && (lessons.isOn || ((isWall || printer.order) && isRunning)))}
    <RoomSlide
      {screen}
      {view}
      {isWall}
      {isProjected}
      actions={room}
      onControls={isHidden ? null : () => showControls(true)}
    />
  {:else if view.header.phase === 'running'}
    <Room {view} actions={room} {files}>
      {#snippet orders()}
        {#if !lessons.isOn}
          {#if lessons.conducting}<LessonPicker {lessons} members={view.members} />{/if}
          <ResultsButton session={screen.session} {lessons} />
          {#if !printer.order}
            <button type="button" onclick={openPrinter}><Icon name="printer" />Printer</button>
          {/if}
          {@render toWall()}
        {/if}
      {/snippet}
      {#if app.life.askForScreen}<ScreenNote onRead={() => app.life.screenNoteRead()} />{/if}
      <OtherScreens
        {screen}
        screens={watching ? null : app.screens}
        toWall={isScreen && !isFacilitator ? toWall : null}
        onBack={() => (lessons.isOn ? showControls(false) : (controls = false))}
      />
    </Room>
  {:else if isScreen && large.current && !controls && !view.split.groups}
    <WallLobby code={view.header.code} url={view.header.inviteUrl} names={arrivalsOf(view)}>
      {#snippet notes()}<RoomNotes header={view.header} actions={move} />{/snippet}
      {#snippet foot()}
        <PeopleButton isTool />
        <button class="quiet" type="button" onclick={() => (controls = true)}>Settings</button>
        {#if isFacilitator}
          <LessonPicker {lessons} members={view.members} quiet />
          <RemoteButton header={view.header} actions={room} {lead} />
          <button
            class="quiet"
            type="button"
            disabled={view.startDisabledBecause !== null}
            title={view.startDisabledBecause}
            onclick={lobby.start}
          >
            <Text value="Start {view.header.protocolTitle}" />
          </button>
        {/if}
      {/snippet}
    </WallLobby>
  {:else if !view.header.facilitator && !view.split.groups}
    <GuestLobby {view} actions={lobby} {files} />
  {:else}
    <Lobby
      header={view.header}
      members={view.members}
      actions={lobby}
      startDisabledBecause={view.startDisabledBecause}
      split={view.split}
      bots={view.bots}
      hall={view.hall}
      {files}
    >
      <LessonPicker {lessons} members={view.members} />
      {#if !view.header.group}<BanksButton split={view.split} onOpen={openBanks} />{/if}
      <RemoteButton header={view.header} actions={room} {lead} quiet={false} />
      {#if isScreen && large.current}{@render toWall()}{/if}
    </Lobby>
  {/if}
  {#if isFacilitator}
    <Clicker
      {lead}
      isOn={shownGame !== null || lessons.isOn || lead.desk?.wait === null}
      isWall={isProjected || (shownGame !== null && large.current)}
      {isBlank}
      onTurn={(type) => (shownGame ? shownGame.turn(type) : void lead.give({ type }))}
      onBlank={room.blankWall}
    />
  {/if}
  <DeviceSheet pairing={view.header.facilitation.pairing} onClose={room.endPairing} />
  {#if isPeopleOpen && isFacilitator}
    <PeopleSheet {view} actions={room} isOnWall={isBlank} onClose={() => (isPeopleOpen = false)} />
  {/if}
{/if}
