/** The members in this tab, its owner and its bots, and whose screen the tab shows. */
import type { GroupState } from '#runtime/groups/follower.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';
import type { RoomMember, TabFacts } from './room-member.svelte.ts';
import type { RoomScreen } from './room-screen.svelte.ts';
import type { TabNavigationState } from '#app/shell/tab-navigation-state.ts';
import {
  selectScreen,
  type TabDisplayState,
  type MemberScreenState,
  type TabScreen,
} from './select-screen.ts';

export class TabScreens {
  /** The tab's person, then its bots. */
  members = $state.raw<readonly RoomMember[]>([]);
  /** The index of the member whose screen is visible. */
  chosen = $state(0);
  /** Whether the user has asked to see the controls instead of the slide. It persists when they switch screens. */
  wantsControls = $state(false);
  /** The state of the groups; `null` unless the room is split into groups. */
  groups = $state.raw<GroupState | null>(null);
  facts: TabFacts = { signaling: { state: 'none', text: '' }, storage: '', siteUrl: '' };
  /** The main room's members, hidden while this tab is in a group. They keep their history and their lessons. */
  #covered: readonly RoomMember[] = [];

  /** The screen of the tab's person; `null` outside a room, and in the hall. */
  get own(): RoomScreen | null {
    return this.members[0]?.screen ?? null;
  }

  /** The visible screen. */
  get current(): RoomScreen | null {
    return this.members[this.chosen]?.screen ?? null;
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
   * Keeps one member for each person and bot of `rooms`; only those of the first room can be shown. Existing members
   * are reused, and the visible one stays selected.
   */
  sync(rooms: readonly JoinedRoom[], open: (handle: JoinedRoom) => RoomMember): void {
    const before = this.#open;
    const current = this.members[this.chosen];
    const memberOf = (handle: JoinedRoom): RoomMember =>
      before.find(({ session }) => session === handle.session) ?? open(handle);
    const [shown = [], ...covered] = rooms.map((room) =>
      [room, ...room.bots.handles].map(memberOf),
    );
    if (shown[0] !== this.members[0]) this.wantsControls = false;
    this.members = shown;
    this.#covered = covered.flat();
    for (const member of before) if (!this.#open.includes(member)) member.close();
    for (const member of this.#covered) member.show(false);
    this.choose(current && shown.includes(current) ? shown.indexOf(current) : 0);
  }

  close(): void {
    for (const member of this.#open) member.close();
    this.members = [];
    this.#covered = [];
    this.groups = null;
    this.chosen = 0;
    this.wantsControls = false;
  }

  choose(index: number): void {
    for (const [i, member] of this.members.entries()) member.show(i === index);
    this.chosen = index;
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

  setFacts(change: Partial<TabFacts>): void {
    this.facts = { ...this.facts, ...change };
    for (const { screen } of this.#open) screen?.redraw.soon();
  }

  get #open(): readonly RoomMember[] {
    return [...this.members, ...this.#covered];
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
