/** Which screen a tab shows. Each row changes the state of a guest with a seat, on a phone, in a running room. */
import { describe, expect, test } from 'vitest';
import type { TabNavigationState } from '#app/shell/tab-navigation-state.ts';
import {
  selectScreen,
  type TabScreenState,
  type LessonScreenState,
  type MemberScreenState,
  type SlideContent,
} from '#app/room/select-screen.ts';

type Overrides = Partial<MemberScreenState & TabScreenState>;
type Row = readonly [title: string, facts: Overrides, expected: object];

const guest: MemberScreenState & TabScreenState = {
  isFacilitator: false,
  wantsSeat: true,
  isRemote: false,
  wantsControls: false,
  epoch: 3,
  isRunning: true,
  isInGroup: false,
  isSplit: false,
  hasExperiment: false,
  isWallBlank: false,
  lessons: null,
  activity: null,
  isWatching: false,
  isLarge: false,
};
const room: TabNavigationState = { at: 'room', code: 'K7PQ2X' };

const lobby: Overrides = { isRunning: false };
const laptop: Overrides = { isFacilitator: true, isLarge: true };
const projector: Overrides = { ...laptop, wantsSeat: false };
const watcher: Overrides = { wantsSeat: false, isWatching: true };
const remote: Overrides = { isFacilitator: true, wantsSeat: false, isRemote: true };
const controls: Overrides = { wantsControls: true };
const blank: Overrides = { isWallBlank: true };
const split: Overrides = { isSplit: true };
const experiment: Overrides = { ...split, hasExperiment: true };
const demo = { name: 'demo', noun: 'the demo' };

const workshop = { isOver: false, isRewound: false };
const step = { isHidden: false, epoch: 3 };
const lessonWith = (changes: Partial<LessonScreenState>): Overrides => ({
  lessons: { workshop, step, ...changes },
});
const lesson = lessonWith({});

const slide = (type: SlideContent['type']) => ({ type: 'slide', content: { type } });
const secret = { ...slide('lesson'), offersControls: false };
const backTo = (name: string) => ({ back: { type: 'activity', noun: `the ${name}` } });

const tables: Record<string, readonly Row[]> = {
  'before the first epoch': [
    ['a guest waits', lobby, { type: 'lobby' }],
    ['a facilitator has the settings', { ...lobby, ...laptop }, { type: 'lobby' }],
    ['a projector invites', { ...lobby, ...projector }, { type: 'wallLobby' }],
    ['its settings are the same lobby', { ...lobby, ...projector, ...controls }, { type: 'lobby' }],
    ['a phone is too small for that', { ...lobby, ...watcher }, { type: 'lobby' }],
  ],
  'a split room': [
    ['a guest waits, and sees no lesson', { ...split, ...lesson }, { type: 'groupWait' }],
    ['a group has no lobby', { ...split, ...lobby, isInGroup: true }, { type: 'groupWait' }],
    ['a group runs as a room', { ...split, isInGroup: true }, { type: 'room', back: null }],
    ['a projector shows all groups', { ...split, ...projector, ...lesson }, { type: 'groupWall' }],
    ['so does a facilitator with a seat', { ...split, ...laptop }, { type: 'groupWall' }],
    ['and a screen that watches', { ...split, ...watcher, ...lobby }, { type: 'groupWall' }],
    ['a blank wall stays blank', { ...split, ...projector, ...blank }, { type: 'blank' }],
    ['a remote stays a remote', { ...split, ...remote }, { type: 'remote' }],
  ],
  'an experiment': [
    ['a group has its own screen', { ...experiment, isInGroup: true }, { type: 'experiment' }],
    [
      'a wish for the controls changes nothing',
      { ...experiment, ...controls, isInGroup: true },
      { type: 'experiment' },
    ],
    [
      'it waits for its cluster',
      { ...experiment, ...lobby, isInGroup: true },
      { type: 'groupWait' },
    ],
    ['a guest without a group waits', experiment, { type: 'groupWait' }],
    ['a projector shows all groups', { ...experiment, ...projector }, { type: 'groupWall' }],
  ],
  'a running room': [
    ['a guest has the controls', {}, { type: 'room', isWall: false, back: null }],
    ['one who wants no seat is a wall', { wantsSeat: false }, slide('wall')],
    ['a link to watch is a wall', watcher, { ...slide('wall'), isWall: true }],
    ['unless it wants a seat', { isWatching: true }, { type: 'room' }],
    ['a facilitator without a seat is a wall', projector, slide('wall')],
    ['one who takes a seat has the controls', laptop, { type: 'room', isWall: false }],
    [
      'a watcher gets back to it',
      { ...watcher, ...controls },
      { type: 'room', back: { type: 'wall' } },
    ],
    [
      'a facilitator needs no such button',
      { ...projector, ...controls },
      { type: 'room', back: null },
    ],
    ['a remote is no wall', remote, { type: 'remote', isWall: false }],
  ],
  lessons: [
    ['a guest plays', lesson, { ...slide('lesson'), offersControls: true, isWall: false }],
    ['also without a cluster', { ...lesson, ...lobby }, slide('lesson')],
    ['whoever has no seat is a wall', { ...lesson, wantsSeat: false }, { isWall: true }],
    [
      'a facilitator who takes a seat plays',
      { ...lesson, ...laptop },
      { ...slide('lesson'), isWall: false },
    ],
    [
      'a wall stays one behind its controls',
      { ...lesson, ...projector, ...controls },
      { type: 'room', isWall: true },
    ],
    ['a remote stays', { ...lesson, ...remote }, { type: 'remote' }],
    [
      'the controls lead back',
      { ...lesson, ...controls },
      { type: 'room', back: { type: 'lesson' } },
    ],
    [
      'no controls in a hidden step',
      { ...lessonWith({ step: { ...step, isHidden: true } }), ...controls },
      secret,
    ],
    [
      'nor for another epoch',
      { ...lessonWith({ step: { ...step, epoch: 4 } }), ...controls },
      secret,
    ],
    [
      'nor on an earlier page',
      { ...lessonWith({ workshop: { ...workshop, isRewound: true } }), ...controls },
      secret,
    ],
    [
      'nor before the workshop arrives',
      { ...lessonWith({ workshop: null, step: null }), ...controls },
      slide('joiningLesson'),
    ],
    [
      'the end',
      lessonWith({ workshop: { ...workshop, isOver: true }, step: null }),
      slide('summary'),
    ],
    ['a lesson that this page lacks', lessonWith({ step: null }), slide('unknownLesson')],
  ],
  'an activity in the slide': [
    ['a guest sees it', { activity: demo }, { content: { type: 'activitySlide', name: 'demo' } }],
    [
      'so does a wall',
      { activity: demo, ...projector },
      { ...slide('activitySlide'), isWall: true },
    ],
    ['it needs a cluster', { activity: demo, ...lobby }, { type: 'lobby' }],
    ['a lesson comes first', { activity: demo, ...lesson }, slide('lesson')],
    ['a remote stays', { activity: demo, ...remote }, { type: 'remote' }],
    [
      'the controls lead back',
      { activity: demo, ...controls },
      { type: 'room', ...backTo('demo') },
    ],
    ['or to its lesson', { activity: demo, ...lesson, ...controls }, { back: { type: 'lesson' } }],
  ],
  'a blank wall': [
    ['a wall of any size is blank', { ...blank, ...watcher }, { type: 'blank' }],
    ['so is a laptop of a facilitator', { ...blank, ...laptop }, { type: 'blank' }],
    [
      'and a laptop without a seat',
      { ...blank, wantsSeat: false, isLarge: true },
      { type: 'blank' },
    ],
    ['also in an activity', { ...blank, ...projector, activity: demo }, { type: 'blank' }],
    ['a laptop of a player is not', { ...blank, isLarge: true }, { type: 'room' }],
    ['nor a phone of a facilitator', { ...blank, isFacilitator: true }, { type: 'room' }],
    ['nor a remote', { ...blank, ...remote, isLarge: true }, { type: 'remote' }],
  ],
};

describe.each(Object.entries(tables))('%s', (_title, rows) => {
  test.each(rows)('%s', (_row, changes, expected) => {
    const state = { ...guest, ...changes };
    expect(selectScreen(room, state, state)).toMatchObject(expected);
  });
});

describe('without the view of a member', () => {
  const handle = { code: 'K7PQ2X' };
  const hall = { at: 'hall', handle } as TabNavigationState;

  test.each<[TabNavigationState, Overrides, object]>([
    [{ at: 'home' }, {}, { type: 'outside' }],
    [{ at: 'name', code: 'K7PQ2X' }, {}, { type: 'outside' }],
    [{ at: 'entering' }, {}, { type: 'outside' }],
    [{ at: 'notice', notice: 'removed', detail: '' }, {}, { type: 'outside' }],
    [hall, {}, { type: 'hall', handle, isWall: false }],
    [hall, watcher, { type: 'hall', handle, isWall: true }],
    [{ at: 'moving', to: 'members' }, {}, { type: 'moving', to: 'members' }],
    [room, {}, { type: 'loading' }],
    [room, split, { type: 'groupWait', isWall: false, back: null }],
    [room, { ...split, ...watcher }, { type: 'loading' }],
  ])('%j, %j', (place, changes, expected) => {
    expect(selectScreen(place, null, { ...guest, ...changes })).toEqual(expected);
  });
});
