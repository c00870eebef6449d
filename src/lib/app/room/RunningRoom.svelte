<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Note from '#ui/base/kit/Note.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import GroupBanner from '#ui/screens/groups/GroupBanner.svelte';
  import KeepScreenOnNote from '#ui/screens/room/KeepScreenOnNote.svelte';
  import Room from '#ui/screens/room/Room.svelte';
  import type { BackButton } from '#ui/screens/room/RoomBar.svelte';
  import type { RoomActions, RoomView } from '#ui/screens/room/room-view.ts';
  import FileSheetLoader from '#features/own-code/ui/own-file/FileSheetLoader.svelte';
  import LessonPicker from '#features/workshop/ui/lessons/picker/LessonPicker.svelte';
  import ResultsButton from '#features/workshop/ui/lessons/room/ResultsButton.svelte';
  import RemoteButton from '#features/workshop/ui/remote/RemoteButton.svelte';
  import { getApp } from '#app/shell/app-context.ts';
  import { groupLeaderNoteOf } from './group-leader-note.ts';
  import LieEditorLoader from './LieEditorLoader.svelte';
  import MemberSwitcher from './MemberSwitcher.svelte';
  import { closedTabsNoteOf, openInTabButtonOf } from './open-in-tab.ts';
  import type { RoomScreen } from './room-screen.svelte.ts';
  import { backButtonLabel, type BackButtonTarget } from './select-screen.ts';

  /** The running room's screen, extended with the features' UI and with controls for this tab's bots. */
  interface Props {
    readonly screen: RoomScreen;
    readonly view: RoomView;
    readonly actions: RoomActions;
    readonly backTo: BackButtonTarget | null;
    /** Whether a watcher's link opened this page. If so, it offers no control of the bots. */
    readonly watching: boolean;
    /** The buttons that start activities. */
    readonly startButtons: Snippet;
    readonly files: Snippet;
  }
  const { screen, view, actions, backTo, watching, startButtons, files }: Props = $props();
  const app = getApp();
  const { screens, lifecycle, tabs } = app;
  const closedTabs = $derived(closedTabsNoteOf(app, view));
  const groupLeader = $derived(groupLeaderNoteOf(screens));
  const workshop = $derived(screen.lessons);
  const { session, lessonsLoader: loader, seatChoice } = $derived(screen);
  const { setAside } = $derived(view.files);

  /** The Back button. From a bot's screen it returns to screen 0, which is always the user's own. */
  const back = $derived.by((): BackButton | null => {
    if (screens.chosen > 0) return { label: 'Back to my screen', onPress: () => screens.choose(0) };
    const onPress = () => {
      screens.wantsControls = false;
      if (backTo?.type === 'lesson') screen.timeTravel.live();
    };
    return backTo && { label: backButtonLabel(backTo), onPress };
  });
</script>

<Room {view} {actions} {back} {files} mayDock={!watching} isPlain={backTo?.type === 'lesson'}>
  {#snippet fileEditor(onClose)}
    <FileSheetLoader
      files={session.files}
      file={view.files.file}
      halt={view && session.machine?.condition === 'halted' ? session.machine : null}
      isSeated={view.header.seated}
      {onClose}
    />
  {/snippet}
  {#snippet lieEditor(onClose)}<LieEditorLoader {view} {actions} {onClose} />{/snippet}
  {#snippet lessons()}
    {#if !loader.isOn && view.header.facilitator}
      <LessonPicker {loader} members={view.members} quiet />
    {/if}
  {/snippet}
  {#snippet menuItems()}
    {#if !loader.isOn}
      {#if workshop}<ResultsButton lessons={workshop} />{/if}
      {@render startButtons()}
      <RemoteButton header={view.header} {actions} {seatChoice} />
    {/if}
    <button type="button" onclick={() => screens.chooseSeat(false)}>
      <Icon name="screen" />Wall screen
    </button>
    {#if !seatChoice.wantsSeat}
      <button type="button" onclick={() => screens.chooseSeat(true)}>
        <Icon name="person" />Take a seat
      </button>
    {/if}
  {/snippet}
  {#snippet banner()}
    {#if screens.groups}
      <GroupBanner
        groups={screens.groups}
        onChoose={(number) => app.groupActions?.choose(number)}
      />
    {/if}
  {/snippet}
  {#snippet moreNotices()}
    {#if groupLeader}
      <div class="always"><Note {...groupLeader} label="Your leader" icon="bot" tone="ok" /></div>
    {/if}
    {#if setAside}
      <Note
        text="{setAside.by === 'self'
          ? 'Your replica runs'
          : 'A facilitator gave your replica'} the sample. Your file is kept."
        label="The sample"
        icon="disk"
        tone="ok"
        action={{ label: 'Back to my file', onPress: () => session.files.choose(setAside.file) }}
      />
    {/if}
    {#if backTo?.type === 'lesson' && workshop?.view?.caption}
      <Note text={workshop.view.caption} label="In the lesson" icon="book" tone="ok" />
    {/if}
    {#if closedTabs}
      <!-- Reopening a tab saves the cluster, so no other offer may hide this note. -->
      <div class="always"><Note {...closedTabs} label="Closed tabs" icon="disk" tone="ok" /></div>
    {/if}
    {#if tabs.hasNoPath(view.header.code) && view.bots.bots.length > 0}
      <Note
        text="WebRTC found no path between two tabs: it is off or blocked, or has no network. So bots in this tab took the other seats."
        label="One tab"
        icon="bot"
        tone="ok"
      />
    {/if}
    <!-- Do not ask to keep the screen on in a demo: its replicas share one device, so they all sleep together. -->
    {#if lifecycle.showsScreenNote && !view.header.isDemo}
      <KeepScreenOnNote onRead={() => lifecycle.dismissScreenNote()} />
    {/if}
  {/snippet}
  {#snippet seatActions(seat: SeatView)}
    {const openInTab = $derived(openInTabButtonOf(app, view, seat))}
    {#if openInTab}
      <button type="button" onclick={openInTab.onPress}>
        <Icon name="open" /><Text value={openInTab.label} />
      </button>
    {/if}
  {/snippet}
  {#snippet memberChoice()}
    {#if !watching}<MemberSwitcher {screens} />{/if}
  {/snippet}
</Room>
