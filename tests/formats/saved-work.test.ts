/**
 * Students' code and lecturers' agendas open in every later version. Synod wrote `saved-work.json`: add to it, but never
 * change it. The files in `features/own-code/judge/files` and the lies in `runtime/lie/solutions.ts` show that such code
 * still runs.
 */
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { browserStorage } from '#runtime/platform/site-data.ts';
import { parseCodeLink } from '#features/own-code/judge/code-link.ts';
import { CodeDraft } from '#features/own-code/ui/editor/draft.svelte.ts';
import { studentDraft } from '#features/own-code/ui/own-file/student-draft.ts';
import { parseLieAddress } from '#features/own-code/ui/own-lie/lie-link.ts';
import {
  groupPlanOf,
  unknownItemProblem,
} from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
import {
  readAgendaFile,
  parseAgendaLink,
} from '#features/workshop/ui/lessons/agendas/agenda-link.ts';
import { storedAgendas } from '#features/workshop/ui/lessons/agendas/stored-agendas.ts';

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

const saved = JSON.parse(readFileSync('tests/formats/saved-work.json', 'utf8')) as SavedWork;
const raft = 'function onTimer(name: string) {}\n';
const lie = 'function lie(to: Id, message: Message): Message[] {\n  return [];\n}\n';

beforeAll(() => {
  for (const [key, text] of Object.entries(saved.notes)) browserStorage.set(key, text);
});
afterAll(() => {
  for (const key of Object.keys(saved.notes)) browserStorage.drop(key);
});

test('the draft of a Raft opens with its earlier texts and its passed stages', () => {
  expect(studentDraft()).toEqual({ source: raft, isForeign: false, passed: [1], given: 0 });
  expect(new CodeDraft('raft', '').earlier).toMatchObject([{ source: '// first try\n' }]);
});

test('the draft of a lie opens', () => {
  expect(new CodeDraft('lie-pbft', '').source).toBe(lie);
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
