/** The screens of all members in this tab: its owner and its bots. */
import type { GroupState } from '#runtime/groups/follower.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import type { RoomScreen } from './room-screen.svelte.ts';
import type { SignalingView } from '#ui/cluster/status/signaling-view.ts';
import type { TabNavigationState } from '#app/shell/tab-navigation-state.ts';
import {
  selectScreen,
  type TabDisplayState,
  type MemberScreenState,
  type TabScreen,
} from './select-screen.ts';

export class TabScreens {
  all = $state.raw<readonly RoomScreen[]>([]);
  /** The index of the visible screen. */
  chosen = $state(0);
  /** Whether the user has asked to see the controls instead of the slide. It persists when they switch screens. */
  wantsControls = $state(false);
  /** The state of the groups; `null` unless the room is split into groups. */
  groups = $state.raw<GroupState | null>(null);
  /** The main room's screens, hidden while this tab is in a group. They keep their history and their lessons. */
  #covered: readonly RoomScreen[] = [];
  #signaling: SignalingView = { state: 'none', text: '' };
  #storage = '';
  #siteUrl = '';

  /** The visible screen. */
  get current(): RoomScreen | null {
    return this.all[this.chosen] ?? null;
  }

  /** Selects the screen that the tab shows in the navigation state `place`. */
  select(place: TabNavigationState, display: TabDisplayState): TabScreen {
    return selectScreen(place, this.current && screenStateOf(this.current, this.wantsControls), {
      ...display,
      isSplit: this.groups !== null,
      hasExperiment: Boolean(this.groups?.experiment),
    });
  }

  /**
   * Keeps one screen for each person and bot of `rooms`; only those of the first room can be shown. Existing screens
   * are reused, and the visible one stays selected.
   */
  sync(rooms: readonly JoinedRoom[], open: (handle: JoinedRoom) => RoomScreen): void {
    const before = this.#open;
    const current = this.current;
    const screenOf = (handle: JoinedRoom): RoomScreen =>
      before.find(({ session }) => session === handle.session) ?? this.#initialize(open(handle));
    const [shown = [], ...covered] = rooms.map((room) =>
      [room, ...room.bots.handles].map(screenOf),
    );
    if (shown[0] !== this.all[0]) this.wantsControls = false;
    this.all = shown;
    this.#covered = covered.flat();
    for (const screen of before) if (!this.#open.includes(screen)) screen.close();
    for (const screen of this.#covered) screen.show(false);
    this.choose(current && shown.includes(current) ? shown.indexOf(current) : 0);
  }

  close(): void {
    for (const screen of this.#open) screen.close();
    this.all = [];
    this.#covered = [];
    this.groups = null;
    this.chosen = 0;
    this.wantsControls = false;
  }

  choose(index: number): void {
    this.chosen = index;
    for (const [i, screen] of this.all.entries()) screen.show(i === index);
  }

  /** The tab's person takes a seat, or makes the tab a wall. */
  chooseSeat(wantsSeat: boolean): void {
    this.choose(0);
    this.current?.seatChoice.choose(wantsSeat);
    this.wantsControls = false;
  }

  /** A split, and each new instruction, brings the person back from a bot's screen to their own. */
  setGroups(groups: GroupState | null): void {
    if (this.chosen > 0 && groups?.instruction !== this.groups?.instruction) this.choose(0);
    this.groups = groups;
  }

  setSignaling(signaling: SignalingView): void {
    this.#signaling = signaling;
    for (const screen of this.#open) screen.setSignaling(signaling);
  }

  setStorage(storage: string): void {
    this.#storage = storage;
    for (const screen of this.#open) screen.setStorage(storage);
  }

  setSiteUrl(url: string): void {
    this.#siteUrl = url;
    for (const screen of this.#open) screen.setSiteUrl(url);
  }

  get #open(): readonly RoomScreen[] {
    return [...this.all, ...this.#covered];
  }

  #initialize(screen: RoomScreen): RoomScreen {
    screen.setSignaling(this.#signaling);
    screen.setStorage(this.#storage);
    screen.setSiteUrl(this.#siteUrl);
    return screen;
  }
}

/** Extracts the state that `selectScreen` needs; `null` until `screen` has published a view. */
function screenStateOf(screen: RoomScreen, wantsControls: boolean): MemberScreenState | null {
  const { view, lessons, timeTravel, seatChoice } = screen;
  if (!view) return null;
  const { isOn } = screen.lessonsLoader;
  const { workshop = null, view: step = null } = lessons ?? {};
  const ui = screen.runningActivity?.ui;
  const lessonState = {
    workshop: workshop && { isOver: !workshop.run, isRewound: workshop.earlier !== undefined },
    step: step && { isHidden: step.isHidden, epoch: step.epoch },
  };
  return {
    isFacilitator: view.header.facilitator,
    wantsSeat: seatChoice.wantsSeat,
    isRemote: seatChoice.isRemote,
    // A lesson's slide cannot show the past, so following a facilitator's time travel needs the full room view.
    wantsControls: wantsControls || (isOn && timeTravel.isFollowing),
    epoch: view.header.epoch,
    isRunning: view.header.phase === 'running',
    isInGroup: view.header.group !== null,
    isWallBlank: view.people.isBlank,
    lessons: isOn ? lessonState : null,
    activity: ui ? { name: ui.activity.name, noun: ui.noun } : null,
  };
}
