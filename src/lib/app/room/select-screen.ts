/** Decides which screen a tab shows. Components only draw the result, and simulated rooms read it. */
import type { HallHandle } from '#runtime/room/entry/hall-entry.ts';
import type { HallView } from '#features/workshop/lessons/public-view.ts';
import type { TabNavigationState } from '#app/shell/tab-navigation-state.ts';

/** An activity that is open in the room. The slide shows it while the cluster runs, unless a lesson is on. */
export interface OpenActivity {
  readonly name: string;
  /** The activity's name inside a sentence, with the article: `the game`. */
  readonly noun: string;
}

export interface LessonScreenState {
  /** The workshop's state; `null` until it arrives. `isRewound`: after *Back*, the screens show an earlier page. */
  readonly workshop: { readonly isOver: boolean; readonly isRewound: boolean } | null;
  /** The current step; `null` after the last lesson or in an unknown one. `isHidden`: the step hides the cluster. */
  readonly step: { readonly isHidden: boolean; readonly epoch: number } | null;
}

/** The state of the displayed member and of its room that decides which screen is shown. */
export interface MemberScreenState {
  readonly isFacilitator: boolean;
  /** Whether the member wants to run a replica. Walls and remotes do not, though theirs may run until the next epoch. */
  readonly wantsSeat: boolean;
  /** Whether this device is a lecturer's remote control. */
  readonly isRemote: boolean;
  /** Whether the user has pressed *Controls* or *Settings*, to see these instead of the slide. */
  readonly wantsControls: boolean;
  readonly epoch: number;
  /** Whether a cluster runs. */
  readonly isRunning: boolean;
  /** Whether the member is in one of the groups of a split room. */
  readonly isInGroup: boolean;
  /** Whether a facilitator has blanked the wall. */
  readonly isWallBlank: boolean;
  /** The state of the room's lessons; `null` while the room shows none. */
  readonly lessons: LessonScreenState | null;
  readonly activity: OpenActivity | null;
}

export interface TabDisplayState {
  /** Whether the tab was opened by a link for watchers. */
  readonly isWatching: boolean;
  /** The window is larger than a phone's. */
  readonly isLarge: boolean;
}

export interface TabScreenState extends TabDisplayState {
  /** Whether the main room is split into groups. */
  readonly isSplit: boolean;
  /** Whether these groups do an experiment. */
  readonly hasExperiment: boolean;
}

/** The kinds of content that the room's slide can show. */
export type SlideContent =
  | { readonly type: 'wall' }
  | { readonly type: 'activitySlide'; readonly name: string }
  | { readonly type: 'lesson' | 'summary' | 'joiningLesson' | 'unknownLesson' };

type MemberContent =
  | { readonly type: 'remote' | 'blank' }
  /** `offersControls`: `false` while the controls would give away an answer or a secret card. */
  | { readonly type: 'slide'; readonly content: SlideContent; readonly offersControls: boolean }
  /** The running room with all its controls. */
  | { readonly type: 'room' }
  /** The copies of the user's group, and at most one button. */
  | { readonly type: 'experiment' }
  /** `groupWall` shows all groups. `groupWait` is the waiting screen until the cluster of the user's group runs. */
  | { readonly type: 'groupWall' | 'groupWait' }
  | { readonly type: 'wallLobby' | 'lobby' };

/** Where the button *Back to …* leads. */
export type BackButtonTarget =
  | { readonly type: 'lesson' | 'wall' }
  | { readonly type: 'activity'; readonly noun: string };

export const backButtonLabel = (target: BackButtonTarget): string =>
  `Back to ${target.type === 'activity' ? target.noun : `the ${target.type}`}`;

export type MemberScreen = MemberContent & {
  /** Whether this is a wall: drawn large enough for the back row, and without a player's own controls. */
  readonly isWall: boolean;
  readonly back: BackButtonTarget | null;
};

export type SlideScreen = Extract<MemberScreen, { readonly type: 'slide' }>;

export type TabScreen =
  /** The tab is in no room. Its route draws the page: a form, a loading message or a problem. */
  | { readonly type: 'outside' }
  | { readonly type: 'hall'; readonly handle: HallHandle<HallView>; readonly isWall: boolean }
  | { readonly type: 'moving'; readonly to: 'hall' | 'members' }
  /** The tab is a member, but its first view has not been published yet. */
  | { readonly type: 'loading' }
  | MemberScreen;

const groupWait: MemberScreen = { type: 'groupWait', isWall: false, back: null };

/** @param member `null` unless the tab has the view of a member */
export function selectScreen(
  place: TabNavigationState,
  member: MemberScreenState | null,
  display: TabScreenState,
): TabScreen {
  const wait = display.isSplit && !display.isWatching ? groupWait : null;
  switch (place.at) {
    case 'room':
      return member ? memberScreenOf(member, display) : (wait ?? { type: 'loading' });
    case 'hall':
      return { type: 'hall', handle: place.handle, isWall: display.isWatching };
    case 'moving':
      return wait ?? { type: 'moving', to: place.to };
    case 'home':
    case 'name':
    case 'entering':
    case 'notice':
      return { type: 'outside' };
  }
}

interface Viewer extends MemberScreenState, TabScreenState {
  readonly isWall: boolean;
}

function memberScreenOf(member: MemberScreenState, display: TabScreenState): MemberScreen {
  const isWall = !member.wantsSeat && !member.isRemote;
  const viewer = { ...member, ...display, isWall };
  const content = contentOf(viewer);
  return { ...content, isWall, back: backOf(viewer, content) };
}

/** Chooses the content of a member's screen. The first matching condition wins. */
function contentOf(viewer: Viewer): MemberContent {
  const { isRemote, wantsControls, isRunning } = viewer;
  if (viewer.isInGroup && !isRunning) return { type: 'groupWait' };
  if (viewer.isInGroup) return { type: viewer.hasExperiment ? 'experiment' : 'room' };
  if (isBlanked(viewer)) return { type: 'blank' };
  if (isRemote) return { type: 'remote' };
  if (viewer.isSplit)
    return { type: viewer.isFacilitator || viewer.isWall ? 'groupWall' : 'groupWait' };
  const content = slideOf(viewer);
  const offersControls = !hasSecrets(viewer);
  if (content && !(wantsControls && offersControls))
    return { type: 'slide', content, offersControls };
  return isRunning ? { type: 'room' } : lobbyOf(viewer);
}

/** Whether to blank this screen. A facilitator's laptop is blanked too, since it may be on the projector. */
function isBlanked({ isWallBlank, isRemote, isWall, isFacilitator, isLarge }: Viewer): boolean {
  return isWallBlank && !isRemote && (isWall || (isFacilitator && isLarge));
}

function slideOf(viewer: Viewer): SlideContent | null {
  if (viewer.lessons) return lessonSlideOf(viewer.lessons);
  if (!viewer.isRunning) return null;
  if (viewer.activity) return { type: 'activitySlide', name: viewer.activity.name };
  return viewer.isWall ? { type: 'wall' } : null;
}

function lessonSlideOf({ workshop, step }: LessonScreenState): SlideContent {
  if (!workshop) return { type: 'joiningLesson' };
  if (step) return { type: 'lesson' };
  return { type: workshop.isOver ? 'summary' : 'unknownLesson' };
}

/** Whether the controls could reveal an answer, for example by showing another cluster or time than the slide. */
function hasSecrets({ lessons, epoch }: Viewer): boolean {
  if (!lessons) return false;
  const { workshop, step } = lessons;
  if (!workshop || workshop.isRewound) return true;
  return step !== null && (step.isHidden || step.epoch !== epoch);
}

function lobbyOf({ isWall, isLarge, wantsControls }: Viewer): MemberContent {
  return { type: isWall && isLarge && !wantsControls ? 'wallLobby' : 'lobby' };
}

function backOf(viewer: Viewer, { type }: MemberContent): BackButtonTarget | null {
  if (type !== 'room') return null;
  if (viewer.lessons) return { type: 'lesson' };
  if (viewer.activity) return { type: 'activity', noun: viewer.activity.noun };
  // A facilitator gets no back button to the wall, because the menu *Room* has one.
  return viewer.isWall && !viewer.isFacilitator ? { type: 'wall' } : null;
}
