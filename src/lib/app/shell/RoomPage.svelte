<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { defaultProtocol } from '#protocols/registry.ts';
  import type { RoomActions, RoomView } from '#ui/screens/room/view.ts';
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
  import { setLookBack } from '#ui/cluster/time/context.ts';
  import Title from '#ui/base/site/Title.svelte';
  import Room from '#ui/screens/room/Room.svelte';
  import { roomHash } from '#ui/base/addresses/addresses.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { getApp } from './context.ts';
  import ActivityScreen from '#ui/screens/room/ActivityScreen.svelte';
  import StartButtons from '#ui/screens/room/StartButtons.svelte';
  import FilePanels from './FilePanels.svelte';
  import OtherScreens from './OtherScreens.svelte';
  import type { MemberScreen } from './select-screen.ts';
  import { saveRun, saveTranscript } from '#ui/screens/saved-run/export.ts';
  import { stepByHand } from '#ui/panels/controls/hand/hand.ts';
  import { recordedSteps } from '#ui/cluster/diagram/recorded-steps.ts';
  import type { RoomScreen } from '#app/room/room-screen.svelte.ts';

  /** Draws the screen of one member: the lobby, the running room, a lesson or the wall. */
  interface Props {
    readonly screen: RoomScreen;
    /** `null` before the first view. */
    readonly selected: MemberScreen | null;
    readonly onLeave: () => void;
    /** `null` if this page cannot wipe the disk. */
    readonly onWipe: (() => void) | null;
    /** Opened by a link to watch: it offers no screens of bots. */
    readonly watching?: boolean;
  }
  const { screen, selected, onLeave, onWipe, watching = false }: Props = $props();

  const app = getApp();
  const { screens } = app;
  const view = $derived(screen.view);
  onMount(fetchPrograms);
  setRoomProtocol(() => view?.header.protocol ?? defaultProtocol);
  setShown(() => screen.shown);
  setPeople(() => screen.named);
  setLookBack(() => screen.lookBack);
  const { lessons } = $derived(screen);
  const groupActivity = $derived(screen.runningActivity('groups'));
  const { lead } = $derived(lessons);
  $effect(() => {
    screen.session.controls.onWipe = onWipe;
  });

  const turn = $derived(lessons.view?.turn);
  // Each step of a lesson brings everybody back to it, and to the present.
  $effect(() => {
    if (turn === undefined) return;
    screens.wantsControls = false;
    untrack(() => (screens.choose(0), screen.lookBack.live()));
  });

  function showControls(shown: boolean) {
    screens.wantsControls = shown;
    screen.setWallChosen(!shown && !lessons.isOn && isRunning);
  }

  const isFacilitator = $derived(view?.header.facilitator ?? false);
  const large = new MediaQuery(media['not-phone']);
  const isBlank = $derived(selected?.type === 'blank');
  const shownGame = $derived(screens.wantsControls ? null : (groupActivity?.instance ?? null));
  const isRunning = $derived(view?.header.phase === 'running');
  // The start ends the settings of the lobby.
  $effect(() => {
    if (isRunning) screens.wantsControls = false;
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
    declineInvitation: (from) => screen.session.invitations.decline(from),
  };

  const room: RoomActions = $derived({
    ...screen.orders,
    ...move,
    perform: (action) => screen.session.controls.perform(action),
    stepByHand: (step) => stepByHand(screen.session, step),
    startLinearizabilityCheck: (local) => screen.startLinearizabilityCheck(local),
    saveTranscript: () => void saveTranscript(screen.session),
    findStep: recordedSteps(screen.session),
    saveRun: (options) => saveRun(screen.session, options),
    leave: () => onLeave(),
  });

  const lobby: LobbyActions = $derived({
    ...screen.orders,
    ...move,
    takeSeat: () => screen.session.setWantsSeat(true),
    beScreen: () => screen.becomeSeatless(),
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

{#snippet startButtons(view: RoomView, place: 'lobby' | 'controls')}
  <StartButtons
    controllers={screen.activities.all}
    {view}
    {place}
    onStart={() => (screens.wantsControls = false)}
  />
{/snippet}

{#snippet files()}
  {#if view?.header.protocol === 'own'}<FilePanels {screen} {view} />{/if}
{/snippet}

{#if view && selected}
  <!-- With the name, people can tell several tabs of one room apart. -->
  <Title
    title="{view.members.find(({ mine }) => mine)?.name ?? 'You'} in room {view.header.code}"
  />
  {#if selected.back && selected.type !== 'room'}
    <OtherScreens
      back={selected.back}
      screens={null}
      {toWall}
      onBack={() => (screens.wantsControls = false)}
    />
  {/if}
  {#if selected.type === 'remote'}
    <RemoteScreen
      {screen}
      header={view.header}
      hall={view.hall}
      members={view.members}
      isWallBlank={view.people.isBlank}
      maySleep={app.life.askForScreen}
    />
  {:else if selected.type === 'blank'}
    <BlankWall onShow={isFacilitator ? () => screen.orders.blankWall(false) : null} />
  {:else if selected.type === 'activityPage' && groupActivity}
    <ActivityScreen controller={groupActivity} onControls={() => (screens.wantsControls = true)} />
  {:else if selected.type === 'slide'}
    <RoomSlide {screen} {view} {selected} actions={room} onControls={() => showControls(true)} />
  {:else if selected.type === 'room'}
    <Room {view} actions={room} {files}>
      {#snippet orders()}
        {#if !lessons.isOn}
          {#if lessons.conducting}<LessonPicker {lessons} members={view.members} />{/if}
          <ResultsButton session={screen.session} {lessons} />
          {@render startButtons(view, 'controls')}
          {@render toWall()}
        {/if}
      {/snippet}
      {#if app.life.askForScreen}<ScreenNote onRead={() => app.life.screenNoteRead()} />{/if}
      <OtherScreens
        back={selected.back}
        caption={lessons.view?.caption}
        screens={watching ? null : screens}
        {toWall}
        onBack={() => (lessons.isOn ? showControls(false) : (screens.wantsControls = false))}
      />
    </Room>
  {:else if selected.type === 'wallLobby'}
    <WallLobby code={view.header.code} url={view.header.inviteUrl} names={arrivalsOf(view)}>
      {#snippet notes()}<RoomNotes header={view.header} actions={move} />{/snippet}
      {#snippet foot()}
        <PeopleButton isTool />
        <button class="quiet" type="button" onclick={() => (screens.wantsControls = true)}>
          Settings
        </button>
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
  {:else if selected.type === 'guestLobby'}
    <GuestLobby {view} actions={lobby} {files} />
  {:else if selected.type === 'lobby'}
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
      {@render startButtons(view, 'lobby')}
      <RemoteButton header={view.header} actions={room} {lead} quiet={false} />
      {#if selected.offersWall}{@render toWall()}{/if}
    </Lobby>
  {/if}
  {#if isFacilitator}
    <Clicker
      {lead}
      isOn={shownGame !== null || lessons.isOn || lead.desk?.wait === null}
      isWall={selected.isProjected || (shownGame !== null && large.current)}
      {isBlank}
      onTurn={(type) => (shownGame ? shownGame.turn?.(type) : void lead.give({ type }))}
      onBlank={room.blankWall}
    />
  {/if}
  <DeviceSheet pairing={view.header.facilitation.pairing} onClose={room.endPairing} />
  {#if isPeopleOpen && isFacilitator}
    <PeopleSheet {view} actions={room} isOnWall={isBlank} onClose={() => (isPeopleOpen = false)} />
  {/if}
{/if}
