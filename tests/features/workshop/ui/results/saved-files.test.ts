/** The files with the results of a workshop. */
import { expect, test } from 'vitest';
import { Ballots } from '#features/workshop/lessons/votes/ballots.ts';
import type { LessonRecord, Poll } from '#features/workshop/lessons/messages.ts';
import { replicaIdOfNumber as id } from '#runtime/simulator/machine.ts';
import { csvByPerson, csvByQuestion } from '#features/workshop/ui/results/csv.ts';
import { workshopPageHtml } from '#features/workshop/ui/results/workshop-page.ts';
import { openBlob } from '#runtime/budget/input-file.ts';
import { readRunFile } from '#runtime/replay/run-file.ts';

const unannounced: Poll = {
  step: 0,
  turns: [1],
  isByName: false,
  given: '',
  text: 'Tea, or "coffee"?',
  answers: [
    { text: '茶', count: 3, before: null },
    { text: '=1+1', count: 0, before: null },
  ],
  right: 0,
  why: '',
};
const announced: Poll = {
  ...unannounced,
  turns: [2, 3],
  isByName: true,
  text: 'Now?',
  answers: [
    { text: 'Yes', count: 0, before: 2 },
    { text: 'No', count: 1, before: 0 },
  ],
  right: 1,
};
const recordOf = (...polls: readonly Poll[]): LessonRecord => ({
  lesson: 'x',
  title: 'Drinks',
  verdict: '',
  results: [{ step: 0, text: 'It is so.', isExpected: true, source: '', at: 77 }],
  polls,
});
const ballots = new Ballots({
  turns: [1, 2, 3],
  voters: [
    [id(0), 'Zoe', '001'],
    [id(1), 'Ben', '0--'],
    [id(2), 'Ana', '00-'],
  ],
});
const records = [recordOf(unannounced, announced)];

test('by question: both rounds and the right answer, by RFC 4180, with a byte order mark', () => {
  expect(
    csvByQuestion([...records, recordOf({ ...announced, right: null })]).split('\r\n'),
  ).toEqual([
    '\uFEFF"Number","Lesson","Question","Answer","Right","Votes","Votes asked again"',
    '1,"Drinks","Tea, or ""coffee""?","茶","yes",3,""',
    `1,"Drinks","Tea, or ""coffee""?","'=1+1","no",0,""`,
    '2,"Drinks","Now?","Yes","no",2,0',
    '2,"Drinks","Now?","No","yes",0,1',
    '3,"Drinks","Now?","Yes","",2,0',
    '3,"Drinks","Now?","No","",0,1',
    '',
  ]);
});

test('by person: nothing of a question that did not announce it, not even a point or a name', () => {
  expect(
    csvByPerson(records, ballots, (one) => ballots.names.get(one) ?? '').split('\r\n'),
  ).toEqual([
    '\uFEFF"Name","Right answers","2. Now?","2. Now? (asked again)"',
    '"Ana",0,"Yes",""',
    '"Zoe",1,"Yes","No"',
    '',
  ]);
});

test.each([
  ['@SUM(1)', `"'@SUM(1)"`],
  ['+A1', `"'+A1"`],
  [' -1+A1', `"' -1+A1"`],
  ['-1;=A1', `"'-1;'=A1"`],
  ['-1\n=A1', `"'-1\n'=A1"`],
  ['-e1', `"'-e1"`],
  ['\u2068=A1', `"'\u2068=A1"`],
  ['Eve;=A1', `"Eve;'=A1"`],
  ['Anne-Marie', '"Anne-Marie"'],
])('[T6] the name %j is no formula', (name, cell) => {
  expect(csvByPerson(records, ballots, () => name)).toContain(`\r\n${cell},`);
});

test.each(['-1', '+1', '-0.5', '-0,5', '-.5', '-1,000.5', '-2e-3', '-5 %'])(
  'the answer %j is a number, and stays as it is in both tables',
  (text) => {
    const numbers = [recordOf({ ...announced, answers: [{ text, count: 0, before: 2 }] })];
    expect(csvByQuestion(numbers)).toContain(`,"${text}",`);
    expect(csvByPerson(numbers, ballots, () => 'Ana')).toContain(`,"${text}",`);
  },
);

test('[T6] the workshop’s file has both rounds and the run, loads nothing, and has no markup of a guest', async () => {
  const rude = '<script id="run" type="application/gzip"><img src=x>';
  const answers = [{ text: rude, count: 1, before: null }];
  const poll = { ...unannounced, given: rude, text: rude, why: rude, answers };
  const record = { ...recordOf(announced, poll), title: rude, verdict: rude };
  const run = Uint8Array.from({ length: 70_000 }, (_, i) => i + 31);
  const page = workshopPageHtml([record], 'https://example.org/', run, {
    html: new Map(),
    styles: '',
  });
  expect(page).not.toMatch(/<(img|link)|<script[^>]*src|url\(|@import/);
  expect(page).toMatch(/No<\/span> \(right\)<\/b><td>0 \(0 %\).*?<td>1 \(100 %\)/);
  expect(page).toContain('https://example.org/?moment#/moment/77');
  expect(await readRunFile(await openBlob(new Blob([page])))).toEqual(run);
});
