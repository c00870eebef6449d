<script lang="ts">
  import { untrack } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { defaultProtocol } from '#protocols/registry.ts';
  import { bidiIsolate } from '#protocols/shared/contract/display/words.ts';
  import type { RoomActions } from '#ui/screens/room/room-view.ts';
  import type { LobbyActions } from '#ui/screens/lobby/lobby-view.ts';
  import type { RoomMoveActions } from '#ui/cluster/status/facilitation.ts';
  import { setTextFilter } from '#ui/cluster/model/untrusted/text-filter-context.ts';
  import { setPeopleDirectory } from '#ui/cluster/model/people-context.ts';
  import { keyAction } from '#ui/base/kit/shortcuts.ts';
  import { media } from '#ui/base/kit/styles/media.ts';
  import { setPrivateDemo } from '#ui/panels/facilitator/private-demo-context.ts';
  import PrivateDemoNote from '#ui/panels/facilitator/PrivateDemoNote.svelte';
  import BlankWall from '#ui/panels/people/BlankWall.svelte';
  import { setPeopleSheetOpener } from '#ui/panels/people/people-sheet-context.ts';
  import PairingSheet from '#ui/panels/people/PairingSheet.svelte';
  import RollCallForm from '#ui/panels/people/RollCallForm.svelte';
  import RollCallSheet from '#ui/panels/people/RollCallSheet.svelte';
  import EmptyLobbyHelp from '#ui/screens/lobby/EmptyLobbyHelp.svelte';
  import Lobby from '#ui/screens/lobby/Lobby.svelte';
  import { presentGuestNames } from '#ui/screens/lobby/lobby-text.ts';
  import StartButton from '#ui/screens/lobby/StartButton.svelte';
  import WallLobby from '#ui/screens/lobby/WallLobby.svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import RoomNotes from '#ui/cluster/status/RoomNotes.svelte';
  import { setRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import LessonsLoading from '#features/workshop/ui/lessons/room/LessonsLoading.svelte';
  import LessonPicker from '#features/workshop/ui/lessons/picker/LessonPicker.svelte';
  import ClickerKeys from '#features/workshop/ui/remote/ClickerKeys.svelte';
  import RemoteButton from '#features/workshop/ui/remote/RemoteButton.svelte';
  import RemoteScreen from '#features/workshop/ui/remote/RemoteScreen.svelte';
  import RoomSlide from './RoomSlide.svelte';
  import SlideFoot from './SlideFoot.svelte';
  import { setTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import TabTitle from './TabTitle.svelte';
  import RunningRoom from './RunningRoom.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import ExperimentScreen from '#ui/screens/groups/experiments/ExperimentScreen.svelte';
  import KeepScreenOnNote from '#ui/screens/room/KeepScreenOnNote.svelte';
  import { setSplitSheetOpener } from '#ui/screens/groups/split-sheet-context.ts';
  import { getApp } from '#app/shell/app-context.ts';
  import ActivityStartButtons from '#ui/screens/room/ActivityStartButtons.svelte';
  import StudentFilePanelsLoader from './StudentFilePanelsLoader.svelte';
  import type { MemberScreen } from './select-screen.ts';
  import { saveRun, saveTranscript } from '#ui/screens/saved-run/save-files.ts';
  import { createStepFinder } from '#ui/cluster/diagram/recorded-steps.ts';
  import type { RoomScreen } from './room-screen.svelte.ts';

  /** Draws the screen of one member: the lobby, the running room, a lesson or the wall. */
  interface Props {
    readonly screen: RoomScreen;
    /** The screen to draw; `null` until the first view is published. */
    readonly selected: MemberScreen | null;
    readonly onLeave: () => void;
    /** Wipes this replica's disk; `null` if this page does not offer that action. */
    readonly onWipe: (() => void) | null;
    /** Whether a watcher's link opened this page. If so, the bots' screens are not offered. */
    readonly watching?: boolean;
  }
  const { screen, selected, onLeave, onWipe, watching = false }: Props = $props();

  const app = getApp();
  const { screens } = app;
  const view = $derived(screen.view);
  setRoomProtocol(() => view?.header.protocol ?? defaultProtocol);
  setTextFilter(() => screen.filterText);
  setPeopleDirectory(() => screen.peopleDirectory);
  setTimeTravel(() => screen.timeTravel);
  setPrivateDemo(() => {
    if (!app.isPrivateDemo) return null;
    // The screen may be a bot's, so the tab's person invites.
    const { own } = screens;
    const invite = () => void own?.facilitatorActions.seatNewcomers();
    return {
      thirdParties: app.thirdParties,
      invite: own?.view?.header.facilitator ? invite : null,
    };
  });
  const { lessons, lessonsLoader: loader, seatChoice } = $derived(screen);
  $effect(() => {
    screen.session.controls.onWipe = onWipe;
  });

  const turn = $derived(lessons?.view?.turn);
  // Each new step of a lesson returns every screen to the lesson's slide, and ends time travel.
  $effect(() => {
    if (turn === undefined) return;
    screens.wantsControls = false;
    untrack(() => {
      screens.choose(0);
      screens.current?.reach.giveDock(null);
      screen.timeTravel.live();
    });
  });

  const isFacilitator = $derived(view?.header.facilitator ?? false);
  const large = new MediaQuery(media['not-phone']);
  $effect(() => {
    const choice = seatChoice;
    const isLarge = large.current;
    untrack(() => choice.setLarge(isLarge));
  });
  const isBlank = $derived(selected?.type === 'blank');
  const isRunning = $derived(view?.header.phase === 'running');
  // Close the lobby's settings when the cluster starts.
  $effect(() => {
    if (isRunning) screens.wantsControls = false;
  });
  let isPeopleOpen = $state(false);
  const waiting = $derived(view?.door?.waiting.length ?? 0);
  const flooding = $derived(view?.people.all.filter(({ flood }) => flood).length ?? 0);
  const hands = $derived(view && !view.hall.isInLesson ? view.hall.hands.length : 0);
  const open = () => (isPeopleOpen = true);
  const closePeople = () => (isPeopleOpen = false);
  setPeopleSheetOpener(() => (isFacilitator ? { open, waiting, flooding, hands } : null));

  const { groups } = $derived(screens);
  const isSplit = $derived(groups !== null);
  let isSplitSheetOpen = $state(false);
  const closeSplitSheet = () => (isSplitSheetOpen = false);
  setSplitSheetOpener(() => (isSplitSheetOpen = true));
  // When any facilitator splits the room, close the split dialog.
  $effect(() => {
    if (isSplit) closeSplitSheet();
  });

  const rollCall = $derived(view?.rollCall);
  const rollCallId = $derived(rollCall?.id);

  /** Any key or click resumes the automatic writes, which pause while the room is idle. */
  const noteAction = () => screen.session.writer.idle.note();

  function onkeydown(event: KeyboardEvent) {
    const action = isFacilitator ? keyAction(event, event.target) : null;
    if (action === 'people') isPeopleOpen = true;
    if (action === 'groups' && !isSplit && !document.querySelector('dialog[open]'))
      isSplitSheetOpen = true;
  }

  const move: RoomMoveActions = {
    openNewRoom: () => void app.openNewRoom(),
    acceptInvitation: (invitation) => void app.acceptInvitation(invitation),
    declineInvitation: (from) => screen.session.presence.invitations.decline(from),
  };

  const room: RoomActions = $derived({
    ...screen.facilitatorActions,
    ...move,
    ...screen.deskActions,
    perform: (action) => screen.session.controls.perform(action),
    giveDock: (seat) => screen.giveDock(seat),
    performAt: (seat, action) => screen.reach.performAt(seat, action),
    setInspecting: screen.setInspecting.bind(screen),
    closeLie: () => screen.closeLie(),
    setSuggestionsClosed: (isClosed) => screen.setSuggestionsClosed(isClosed),
    saveTranscript: () => saveTranscript(screen),
    findStep: createStepFinder(screen.session),
    giveSample: (seats) => screen.session.files.giveSample(seats),
    // A bot's screen has not seen the run from its start, so the chronicle is the person's.
    saveRun: (options) =>
      saveRun({ session: screen.session, cluster: (screens.own ?? screen).cluster }, options),
    leave: () => onLeave(),
  });

  const lobby: LobbyActions = $derived({
    ...screen.facilitatorActions,
    ...move,
    chooseSeat: (wantsSeat) => screens.chooseSeat(wantsSeat),
    leave: () => onLeave(),
  });
</script>

<svelte:window {onkeydown} onkeydowncapture={noteAction} onpointerdowncapture={noteAction} />

{#snippet files()}
  {#if view?.header.protocol === 'own'}<StudentFilePanelsLoader {screen} {view} />{/if}
{/snippet}

<TabTitle status={screen.tabStatus} />
{#if view && selected}
  {#if selected.type === 'remote' && !lessons}
    <LessonsLoading {loader} isPage />
  {:else if selected.type === 'remote' && lessons}
    <RemoteScreen
      {screen}
      {lessons}
      header={view.header}
      hall={view.hall}
      members={view.members}
      split={view.split}
      {groups}
      isWallBlank={view.people.isBlank}
      maySleep={app.lifecycle.showsScreenNote}
    />
  {:else if selected.type === 'blank'}
    <BlankWall onShow={isFacilitator ? () => screen.facilitatorActions.blankWall(false) : null} />
  {:else if selected.type === 'groupWall' && groups}
    {#await import('./SplitRoomWall.svelte')}
      <p class="entering" role="status">Loading the groups…</p>
    {:then { default: SplitRoomWall }}
      <SplitRoomWall
        {screen}
        {view}
        {groups}
        actions={room}
        onSeat={watching ? null : () => screens.chooseSeat(true)}
      />
    {:catch}
      <p class="entering" role="alert">The groups did not load. Check your network, and reload.</p>
    {/await}
  {:else if selected.type === 'experiment' && groups?.experiment && app.groupActions}
    <ExperimentScreen
      {view}
      {groups}
      experiment={groups.experiment}
      actions={app.groupActions}
      nameOf={(id) => bidiIsolate(screen.session.nameOf(id))}
      {onLeave}
    >
      {#snippet notes()}
        {#if app.lifecycle.showsScreenNote}
          <KeepScreenOnNote onRead={() => app.lifecycle.dismissScreenNote()} />
        {/if}
      {/snippet}
    </ExperimentScreen>
  {:else if selected.type === 'slide'}
    <RoomSlide
      {screen}
      {view}
      {selected}
      actions={room}
      onControls={() => (screens.wantsControls = true)}
      onSeat={watching ? null : (wantsSeat) => screens.chooseSeat(wantsSeat)}
    />
  {:else if selected.type === 'room'}
    <RunningRoom {screen} {view} actions={room} backTo={selected.back} {watching} {files}>
      {#snippet startButtons()}
        <ActivityStartButtons
          controllers={screen.activities.all}
          onStart={() => (screens.wantsControls = false)}
        />
      {/snippet}
    </RunningRoom>
  {:else if selected.type === 'wallLobby'}
    <WallLobby
      title={lessons?.customTitle ?? ''}
      code={view.header.code}
      url={view.header.inviteUrl}
      names={presentGuestNames(view)}
    >
      {#if app.isPrivateDemo}<PrivateDemoNote />{:else}<EmptyLobbyHelp {view} />{/if}
      {#snippet notes()}<RoomNotes header={view.header} actions={room} />{/snippet}
      {#snippet foot()}
        <SlideFoot {screen} {view} actions={room} isWall>
          {#snippet roomItems()}<StartButton {view} onStart={lobby.start} quiet />{/snippet}
          {#snippet screenItems()}
            <button type="button" onclick={() => (screens.wantsControls = true)}>
              <Icon name="sliders" />Settings
            </button>
          {/snippet}
        </SlideFoot>
      {/snippet}
    </WallLobby>
  {:else if selected.type === 'lobby'}
    <Lobby {view} actions={lobby} {files}>
      {#snippet lessonButtons()}<LessonPicker {loader} members={view.members} quiet />{/snippet}
      {#snippet menuItems()}
        <RemoteButton header={view.header} actions={room} {seatChoice} />
      {/snippet}
    </Lobby>
  {/if}
  {#if isFacilitator && lessons}
    {const { controls } = $derived(lessons)}
    <ClickerKeys
      {controls}
      isOn={isSplit || lessons.isOn || controls.status?.nextRefusal === null}
      isWall={selected.isWall}
      {isBlank}
      onBlank={room.blankWall}
    />
  {/if}
  <PairingSheet pairing={view.header.facilitation.pairing} onClose={room.endPairing} />
  {#if isFacilitator}
    <!-- Guests never need this sheet. A facilitator loads it before the press, when the server may be gone. -->
    {#await import('#ui/panels/people/PeopleSheet.svelte') then { default: PeopleSheet }}
      {#if isPeopleOpen}
        <PeopleSheet {view} actions={room} isOnWall={isBlank} onClose={closePeople} />
      {/if}
    {:catch}
      {#if isPeopleOpen}
        <Sheet title="People" onClose={closePeople}>
          <p role="alert">This did not load. Check your network, and reload.</p>
        </Sheet>
      {/if}
    {/await}
  {/if}
  {#if isSplitSheetOpen && isFacilitator}
    {#await import('#ui/screens/groups/SplitSheet.svelte') then { default: SplitSheet }}
      <SplitSheet
        header={view.header}
        split={view.split}
        onGather={room.gather}
        onClose={closeSplitSheet}
      />
    {:catch}
      <Sheet title="Split into groups" onClose={closeSplitSheet}>
        <p role="alert">This did not load. Check your network, and reload.</p>
      </Sheet>
    {/await}
  {/if}
  {#key rollCallId}
    {#if view.header.group && groups?.rollCall}
      <RollCallForm
        step={groups.rollCall}
        onCode={(code) => app.groupActions?.answerRollCall(code)}
      />
    {:else if rollCall?.step}
      <RollCallForm step={rollCall.step} onCode={(code) => screen.answerRollCall(code)} />
    {:else if rollCall}
      <RollCallSheet {rollCall} actions={room} />
    {/if}
  {/key}
{/if}
