/**
 * Students' code, lecturers' agendas and the entries of local storage open in every later release. The files in
 * `features/own-code/judge/files` and the lies in `runtime/lie/solutions.ts` show that such code still runs.
 */
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { browserStorage, tabStorage } from '#runtime/platform/site-data.ts';
import { parseCodeLink } from '#features/own-code/judge/code-link.ts';
import { stagePassId, stagePassStatusOf } from '#features/own-code/ui/code/course/given-stages.ts';
import { describeStageStatus } from '#features/own-code/ui/code/judge-text.ts';
import { CodeDraft } from '#features/own-code/ui/editor/draft.svelte.ts';
import { sourceDigest } from '#features/own-code/ui/editor/draft-storage.ts';
import { studentDraft } from '#features/own-code/ui/own-file/student-draft.ts';
import { lieDraftName, parseLieAddress } from '#features/own-code/ui/own-lie/lie-link.ts';
import {
  groupPlanOf,
  unknownItemProblem,
} from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
import {
  readAgendaFile,
  parseAgendaLink,
} from '#features/workshop/ui/lessons/agendas/agenda-link.ts';
import { storedAgendas } from '#features/workshop/ui/lessons/agendas/stored-agendas.ts';
import { Homework } from '#features/workshop/ui/agenda/homework/homework.svelte.ts';
import { placesOf, readCourseProgress } from '#features/workshop/ui/learn/progress.ts';
import { loadLostDisks } from '#runtime/room/seats/lost-disk.ts';
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import { indexedSeats } from '#runtime/tab/storage/seat-index.ts';
import { SuggestionTracker } from '#ui/screens/room/suggestions/suggestion-tracker.ts';
import { InspectorState } from '#ui/panels/inspector/inspector-state.svelte.ts';
import { lastUsedName } from '#ui/screens/entry/last-used-name.ts';
import { SimulatedRoom } from '../room-simulation/simulated-room.ts';
import { waitFor } from '../room-simulation/stories/helpers/story.ts';
import { present } from '../setup/present.ts';
import { readJsonFixture } from './releases.ts';

interface SavedWork {
  readonly codeLink: string;
  readonly lieLink: string;
  readonly agendaLink: string;
  readonly agendaFile: string;
  /** The groups items of the built-in workshops, from before there were experiments. */
  readonly groupsAgendaFile: string;
  /** The browser's local storage. */
  readonly notes: Readonly<Record<string, string>>;
}

const saved = readJsonFixture<SavedWork>('0.6.0/saved-work.json');
const raft = 'function onTimer(name: string) {}\n';
const lie = 'function lie(to: Id, message: Message): Message[] {\n  return [];\n}\n';

beforeAll(() => {
  for (const [key, text] of Object.entries(saved.notes)) browserStorage.set(key, text);
});
afterAll(() => {
  for (const key of Object.keys(saved.notes)) browserStorage.drop(key);
});

test('the draft of a Raft opens with its earlier texts, and its pass of the lenient stage 1 asks for a new check', () => {
  expect(studentDraft()).toEqual({ source: raft, isForeign: false, passed: [], given: 0 });
  const draft = new CodeDraft('raft', '');
  expect(draft.earlier).toMatchObject([{ source: '// first try\n' }]);
  const shown = () => describeStageStatus(1, stagePassStatusOf(draft, 1), { type: 'none' }, 0);
  expect(shown()).toEqual({ tone: 'earlier', text: 'Needs a new check' });
  // 0.7.0 stored its pass under this id.
  draft.pass('1.2');
  expect([shown().text, studentDraft()?.passed]).toEqual(['Needs a new check', []]);
  // 0.6.0 stored the other stages under their numbers, and they are as strict as they were.
  for (const id of ['2', 'given-3', stagePassId(1, 0)]) draft.pass(id);
  expect(shown().tone).toBe('ok');
  expect(studentDraft()?.passed).toEqual([1, 2, 3]);
});

test('the drafts of lies open with their earlier texts and their passed challenges, and a foreign one stays foreign', () => {
  const draftFor = (subject: string) => new CodeDraft(lieDraftName(subject), '');
  expect(draftFor('pbft')).toMatchObject({ source: lie, isForeign: false });
  expect(draftFor('raft')).toMatchObject({ source: lie, isForeign: true });
  const challenge = draftFor('fork-pbft');
  expect(challenge).toMatchObject({ source: lie, earlier: [{ source: '// first lie\n' }] });
  expect(challenge.passStatus('fork-pbft')).toBe('passed');
});

test.each([
  ['replay-pbft', 'synod-code:lie-stop-pbft'],
  ['split-hotstuff', 'synod-code:lie-slow-hotstuff'],
])('the page of the challenge %s opens the draft that 0.6.0 stored as %s', (id, key) => {
  const passed = { [id]: sourceDigest(lie) };
  browserStorage.set(key, JSON.stringify({ source: lie, isForeign: false, earlier: [], passed }));
  const draft = new CodeDraft(lieDraftName(present(parseLieAddress(id)).subject), '');
  expect([draft.source, draft.passStatus(id)]).toEqual([lie, 'passed']);
  browserStorage.drop(key);
});

test('the link of a Raft opens with its stage and its run', () => {
  const { source, stage, run } = parseCodeLink(saved.codeLink.replace('#/code/', ''));
  expect([source, stage, run?.steps.length]).toEqual([raft, 3, 5]);
});

test('the link of a lie opens with its challenge', () => {
  expect(parseLieAddress(saved.lieLink.replace('#/code/lie/', ''))).toMatchObject({
    source: lie,
    challenge: { id: 'fork-pbft' },
  });
});

test('an agenda opens from its file, its link and its note, and finds its lesson and its scenario', async () => {
  const agenda = await readAgendaFile(new Blob([saved.agendaFile]));
  expect(agenda).toEqual(JSON.parse(saved.agendaFile));
  expect(parseAgendaLink(saved.agendaLink)).toEqual(agenda);
  expect(storedAgendas()).toContainEqual(expect.objectContaining({ id: 'mjq1x2ab', agenda }));
  expect(await Promise.all(agenda.items.map(unknownItemProblem))).toEqual(['', '', '', '']);
});

test('an agenda with groups and without experiments opens, and its groups play freely', async () => {
  const agenda = await readAgendaFile(new Blob([saved.groupsAgendaFile]));
  expect(agenda).toEqual(JSON.parse(saved.groupsAgendaFile));
  expect(await Promise.all(agenda.items.map(unknownItemProblem))).toEqual(['', '', '', '']);
  expect(agenda.items.map(groupPlanOf)).toStrictEqual(
    ['raft', 'raft', 'raft', 'pbft'].map((protocol) => ({
      protocol,
      instruction: expect.any(String),
    })),
  );
});

test('homework opens with its answers, and the course with its progress', async () => {
  const { progress } = new Homework(await readAgendaFile(new Blob([saved.agendaFile])));
  expect(progress).toMatchObject({
    name: 'Ben',
    index: 1,
    done: [0],
    answers: [{ chosen: 'A follower', outcome: { isRight: true } }],
  });
  expect(readCourseProgress()).toEqual({
    done: ['one-list'],
    bookmark: { id: 'two-are-left', title: 'Two are left', step: 1 },
  });
});

test('a late answer, the places in several lessons, and work that a full storage has refused all open', () => {
  const { agenda, localStorage, sessionStorage } = readJsonFixture('stored-work/storage.json');
  for (const [key, text] of Object.entries(localStorage)) browserStorage.set(key, text);
  for (const [key, text] of Object.entries(sessionStorage)) tabStorage.set(key, text);
  onTestFinished(() => {
    for (const key of Object.keys(localStorage)) browserStorage.drop(key);
    for (const key of Object.keys(sessionStorage)) tabStorage.drop(key);
  });
  expect(new Homework(agenda).progress).toMatchObject({
    name: 'Ben',
    restarts: 1,
    stepsSeen: { 0: 1 },
    answers: [{ isLate: true, outcome: { isRight: false } }],
  });
  expect(placesOf(readCourseProgress())).toEqual({ 'two-are-left': 1, 'who-takes-over': 0 });
});

test('the name, the inspector and the statement of a lost disk are remembered', () => {
  expect(lastUsedName()).toBe('Zoë');
  expect(new InspectorState()).toMatchObject({ isOpen: true, tab: 'Events' });
  expect(loadLostDisks(browserStorage)).toMatchObject([{ type: 'diskLost' }]);
});

test('a demo is still known, with its seats and with what its visitor has tried', () =>
  SimulatedRoom.play(1, async (room) => {
    const { browser, tab } = room.invite();
    for (const [key, text] of Object.entries(saved.notes)) browser.notes.set(key, text);
    const { platform } = await waitFor(room, 1_000, () => tab.page);
    const code = 'FPFZ9Z';
    expect(tab.app?.tabs.isDemo(code)).toBe(true);
    expect(indexedSeats(platform)).toHaveLength(3);
    new SuggestionTracker({ code, platform } as ScreenSession).setClosed(false);
    expect(browser.notes.get('synod-demo-suggestions')).toContain('"tried":["write"]');
  }));
