/** Decides which screen a tab shows. Components only draw the result, and simulated rooms read it. */
import type { HallHandle } from '#runtime/room/entry/hall-entry.ts';
import type { HallView } from '#features/workshop/lessons/public-view.ts';
import type { TabNavigationState } from '#app/shell/tab-navigation-state.ts';

/** An activity that is open in the room. It stands in the room's slide while the cluster runs; a lesson comes first. */
export interface OpenActivity {
  readonly name: string;
  /** Its name inside a sentence, with the article: `the game`. */
  readonly noun: string;
}

export interface LessonScreenState {
  /** `null` until it has arrived. `isRewound`: after *Back*, the screens show an earlier page. */
  readonly workshop: { readonly isOver: boolean; readonly isRewound: boolean } | null;
  /** `null` after the last lesson, and if this page does not know the lesson. `isHidden`: it hides the cluster. */
  readonly step: { readonly isHidden: boolean; readonly epoch: number } | null;
}

/** The member whose screen is visible, and its room. */
export interface MemberScreenState {
  readonly isFacilitator: boolean;
  /** Without this wish, a member is a wall or a remote. Its replica may still run until the next epoch. */
  readonly wantsSeat: boolean;
  /** It is a lecturer's remote. */
  readonly isRemote: boolean;
  /** Its person has pressed *Controls* or *Settings*, and looks behind the slide for a while. */
  readonly wantsControls: boolean;
  readonly epoch: number;
  /** Whether a cluster runs. */
  readonly isRunning: boolean;
  /** Whether its room is that of a group. */
  readonly isInGroup: boolean;
  /** Whether a facilitator has blanked the wall. */
  readonly isWallBlank: boolean;
  /** `null` while the room shows no lessons. */
  readonly lessons: LessonScreenState | null;
  readonly activity: OpenActivity | null;
}

export interface TabDisplayState {
  /** The tab was opened by a link to watch. */
  readonly isWatching: boolean;
  /** The window is larger than a phone's. */
  readonly isLarge: boolean;
}

export interface TabScreenState extends TabDisplayState {
  /** Whether the big room is split into groups. */
  readonly isSplit: boolean;
}

/** The screens that stand in the room's slide. */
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
  /** All groups; or a person's wait until the cluster of their group runs. */
  | { readonly type: 'groupWall' | 'groupWait' }
  | { readonly type: 'wallLobby' | 'lobby' };

/** Where the button *Back to …* leads. */
export type BackButtonTarget =
  | { readonly type: 'lesson' | 'wall' }
  | { readonly type: 'activity'; readonly noun: string };

export const backButtonLabel = (target: BackButtonTarget): string =>
  `Back to ${target.type === 'activity' ? target.noun : `the ${target.type}`}`;

export type MemberScreen = MemberContent & {
  /** It is drawn for the last row, without a part of its own. */
  readonly isWall: boolean;
  readonly back: BackButtonTarget | null;
};

export type SlideScreen = Extract<MemberScreen, { readonly type: 'slide' }>;

export type TabScreen =
  /** The tab is in no room. Its route draws the place: a form, a wait or a problem. */
  | { readonly type: 'outside' }
  | { readonly type: 'hall'; readonly handle: HallHandle<HallView>; readonly isWall: boolean }
  | { readonly type: 'moving'; readonly to: 'hall' | 'members' }
  /** A member whose first view is not there yet. */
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

/** The first rule that applies decides. */
function contentOf(viewer: Viewer): MemberContent {
  const { isRemote, wantsControls, isRunning } = viewer;
  if (viewer.isInGroup) return { type: isRunning ? 'room' : 'groupWait' };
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

/** A facilitator's laptop may be at the projector, whatever it shows. */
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

/** Whether the controls could give something away. They do if they show another cluster or moment than the slide. */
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
  // A facilitator has this button in the menu *Room*.
  return viewer.isWall && !viewer.isFacilitator ? { type: 'wall' } : null;
}
