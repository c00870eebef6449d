/** Every kind of work that a browser keeps, in two tabs and with a storage that refuses. A wall's votes: `stories/workshop-results`. */
import * as v from 'valibot';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { CodeDraft } from '#features/own-code/ui/editor/draft.svelte.ts';
import { lieDraftName } from '#features/own-code/ui/own-lie/lie-link.ts';
import { lessons } from '#features/workshop/lessons/content/index.ts';
import { AgendaDraft } from '#features/workshop/ui/agenda/editor/draft.svelte.ts';
import { Homework } from '#features/workshop/ui/agenda/homework/homework.svelte.ts';
import { bookmarkStep, completeLesson } from '#features/workshop/ui/learn/completion.ts';
import { placesOf, readCourseProgress } from '#features/workshop/ui/learn/progress.ts';
import {
  pendingAgenda,
  setPendingAgenda,
} from '#features/workshop/ui/lessons/agendas/stored-agendas.ts';
import { browserPagePlatform } from '#runtime/platform/browser.ts';
import { tabStorage, unsavedWork } from '#runtime/platform/site-data.ts';
import { MemberStorage } from '#runtime/room/seats/member-storage.ts';
import { SheetDraft } from '#ui/base/kit/overlays/sheet-draft.svelte.ts';
import { isWorkKept, onStorageEvent, refreshWork } from '#ui/base/work/stored-work.ts';
import { keepRun } from '#ui/screens/alone/script/kept-runs.ts';
import { isScenarioSolved, markScenarioSolved } from '#ui/screens/alone/setups/solved-scenarios.ts';
import { r } from '../protocols/fixtures/ids.ts';

/** A `Storage`, whose items are its only enumerable fields. */
function newStorage() {
  const storage = {};
  return Object.defineProperties(storage, {
    isFull: { value: false, writable: true },
    getItem: { value: (key) => storage[key] ?? null },
    removeItem: { value: (key) => Reflect.deleteProperty(storage, key) },
    setItem: {
      value(key, text) {
        if (storage.isFull) throw new DOMException('Full', 'QuotaExceededError');
        storage[key] = text;
      },
    },
  });
}

const entries = [0, 1, 2];
const sentence = (entry) => ({ type: 'sentence', text: `${entry}` });
const agendaOf = (...items) => ({ version: 1, title: '', items });

function openDraft(name) {
  const draft = new CodeDraft(name, '');
  const texts = () => [draft, ...draft.earlier].map(({ source }) => source).join('');
  return {
    enter: (entry) => draft.edit(`${draft.source}${entry}`),
    has: (entry) => texts().includes(`${entry}`),
  };
}

/** `open` returns one page's view of the work: a person enters numbered entries, and looks for them. */
const sharedKinds = [
  {
    name: 'homework',
    hasFile: true,
    open() {
      const homework = new Homework(agendaOf(sentence(0)));
      return {
        enter: (step) =>
          homework.saveAnswer({ step, question: '', answer: 0, chosen: '', outcome: null }),
        has: (step) => homework.answerAt(step) !== undefined,
      };
    },
  },
  {
    name: 'an agenda',
    hasFile: true,
    open() {
      const draft = new AgendaDraft('a');
      return {
        enter: (entry) => draft.add(sentence(entry)),
        has: (entry) => draft.rows.some(({ item }) => item.text === `${entry}`),
      };
    },
  },
  { name: 'a student’s Raft', hasFile: true, open: () => openDraft('raft') },
  { name: 'a lie', hasFile: true, open: () => openDraft(lieDraftName('pbft')) },
  {
    name: 'finished lessons',
    open: () => ({
      enter: (entry) => completeLesson(lessons[entry]),
      has: (entry) => readCourseProgress().done.includes(lessons[entry].id),
    }),
  },
  {
    name: 'places in begun lessons',
    open: () => ({
      enter: (entry) => bookmarkStep(lessons[entry], 1),
      has: (entry) => placesOf(readCourseProgress())[lessons[entry].id] === 1,
    }),
  },
  {
    name: 'solved scenarios',
    open: () => ({
      enter: (entry) => markScenarioSolved({ name: `${entry}`, script: { protocol: 'raft' } }),
      has: (entry) => isScenarioSolved('raft', `${entry}`),
    }),
  },
];

const tabKinds = [
  {
    name: 'the entries of a sheet',
    open() {
      const draft = new SheetDraft('test', () => ({}));
      return {
        enter: (entry) => draft.change({ [entry]: true }),
        has: (entry) => entry in draft.fields,
      };
    },
  },
  {
    name: 'the agenda for the next room',
    open: () => ({
      enter: (entry) => setPendingAgenda({ agenda: agendaOf(sentence(entry)), isForeign: false }),
      has: (entry) => pendingAgenda()?.agenda.items[0].text === `${entry}`,
    }),
  },
  {
    name: 'a simulated run',
    hasFile: true,
    open: () => ({
      enter: (entry) => keepRun({ epochs: [], branches: [] }, `#${entry}`, '', () => undefined),
      has: (entry) => (sessionStorage.getItem('synod-runs') ?? '').includes(`"#${entry}"`),
    }),
  },
  {
    name: 'a member’s vote, place in a lesson or print job',
    open() {
      const options = { platform: browserPagePlatform, seat: { id: r(0) }, code: 'K7PQ2X' };
      const value = new MemberStorage(options).inTab('votes', v.number(), { label: 'it' });
      return { enter: (entry) => value.save(entry), has: (entry) => value.load() === entry };
    },
  },
];

const found = (work) => entries.filter((entry) => work.has(entry));
const warnings = () => unsavedWork.all.map(({ saveFile }) => ({ hasFile: Boolean(saveFile) }));

/** Runs `action` in a new tab of the same browser. This tab gets no event of it. */
function inOtherTab(action) {
  const own = sessionStorage;
  vi.stubGlobal('sessionStorage', newStorage());
  const result = action();
  vi.stubGlobal('sessionStorage', own);
  return result;
}

beforeEach(() => {
  vi.stubGlobal('localStorage', newStorage());
  vi.stubGlobal('sessionStorage', newStorage());
});

afterEach(() => {
  for (const key of tabStorage.keys()) tabStorage.drop(key);
  unsavedWork.clear();
  vi.unstubAllGlobals();
});

describe.each(sharedKinds)('$name', ({ open, hasFile = false }) => {
  test('a tab follows another one', () => {
    const work = open();
    work.enter(0);
    inOtherTab(() => open().enter(1));
    onStorageEvent({ key: 'any', newValue: '' });
    expect(found(work)).toEqual([0, 1]);
  });

  test('a tab that has missed a write destroys nothing', () => {
    const work = open();
    work.enter(0);
    // Here, both tabs share their modules. So the write is made on a copy, which arrives after this tab has looked.
    const shared = localStorage;
    const copy = Object.assign(newStorage(), shared);
    vi.stubGlobal('localStorage', copy);
    inOtherTab(() => open().enter(1));
    vi.stubGlobal('localStorage', shared);
    expect(found(work)).toEqual([0]);
    Object.assign(shared, copy);
    work.enter(2);
    expect(inOtherTab(() => found(open()))).toEqual(entries);
  });

  test('a refusal shows at once and after a reload, and the work is stored when there is room', async () => {
    localStorage.isFull = true;
    open().enter(0);
    expect([warnings(), isWorkKept()]).toEqual([[{ hasFile }], false]);
    unsavedWork.clear();
    expect(found(open())).toEqual([0]);
    await Promise.resolve();
    expect(warnings()).toEqual([{ hasFile }]);
    localStorage.isFull = false;
    unsavedWork.retry();
    expect([warnings(), isWorkKept()]).toEqual([[], true]);
    expect(inOtherTab(() => found(open()))).toEqual([0]);
  });

  test('refused work neither hides nor destroys the newer work of another tab', () => {
    const work = open();
    localStorage.isFull = true;
    work.enter(0);
    localStorage.isFull = false;
    const retries = unsavedWork.all;
    inOtherTab(() => open().enter(1));
    work.enter(2);
    for (const { retry } of retries) retry();
    expect(inOtherTab(() => found(open()))).toEqual(entries);
  });

  test.each(['{"broken', '{"agenda":{"version":99},"done":7,"earlier":7}'])(
    'a write keeps the unreadable text %s',
    (text) => {
      open().enter(0);
      for (const key of Object.keys(localStorage)) localStorage[key] = text;
      refreshWork();
      open().enter(0);
      expect(found(open())).toEqual([0]);
      expect(Object.values(localStorage)).toContain(text);
    },
  );
});

describe.each(tabKinds)('$name', ({ open, hasFile = false }) => {
  test('each tab keeps its own', () => {
    open().enter(0);
    inOtherTab(() => open().enter(1));
    expect(found(open())).toEqual([0]);
  });

  test('a refusal shows at once, and the work is stored when there is room', () => {
    sessionStorage.isFull = true;
    open().enter(0);
    expect(warnings()).toEqual([{ hasFile }]);
    sessionStorage.isFull = false;
    unsavedWork.retry();
    expect([warnings(), Object.keys(sessionStorage).length]).toEqual([[], 1]);
    expect(found(open())).toEqual([0]);
  });
});

test('a change keeps the fields that a newer Synod has added', () => {
  localStorage['synod-progress'] = '{"done":[],"bookmark":null,"stars":3}';
  completeLesson(lessons[0]);
  expect(JSON.parse(localStorage['synod-progress'])).toMatchObject({ stars: 3 });
});
