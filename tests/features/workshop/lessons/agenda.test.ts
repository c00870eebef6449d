/** A custom agenda: its items in the lesson runner, its links and files, and what the editor and the handout say. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { encodeLinkPayload } from '#runtime/budget/link-payload.ts';
import {
  lessonFromItem,
  withRightAnswer,
  withoutRightAnswer,
} from '#features/workshop/lessons/agenda/agenda-lesson.ts';
import {
  agendaLimits,
  slideItemSchema,
  withoutPrivateNotes,
  type Agenda,
  type AgendaItem,
  type CustomQuestion,
  type SlideItem,
} from '#features/workshop/lessons/agenda/agenda.ts';
import { experimentItemOf } from '#features/workshop/lessons/agenda/experiments.ts';
import { Ballots } from '#features/workshop/lessons/votes/ballots.ts';
import {
  LessonRunner,
  emptyLessonProgress,
} from '#features/workshop/lessons/runner/lesson-runner.ts';
import {
  builtInAgendas,
  lessonNamed,
  lessonOf,
  lessons,
} from '#features/workshop/lessons/content/index.ts';
import { lessonRecordSchema, type LessonRun } from '#features/workshop/lessons/messages.ts';
import { initialLessonRun } from '#features/workshop/lessons/runner/run-transitions.ts';
import {
  lessonRecordOf,
  pollsOf,
  withMentionsResolved,
} from '#features/workshop/lessons/lesson-run.ts';
import { replicaIdOfNumber as id } from '#runtime/simulator/machine.ts';
import {
  lessonCatalog,
  searchCatalog,
  loadScenarioCatalog,
} from '#features/workshop/ui/agenda/editor/catalog.ts';
import { prerequisiteWarning } from '#features/workshop/ui/agenda/item-info.ts';
import { handoutQuestions } from '#features/workshop/ui/agenda/handout/handout.ts';
import {
  agendaProblem,
  resolveLessonChoice,
} from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
import {
  agendaFile,
  readAgendaFile,
  parseAgendaLink,
  agendaLink,
} from '#features/workshop/ui/lessons/agendas/agenda-link.ts';
import { publicLessonView } from '#features/workshop/ui/lessons/view.ts';
import { nonEmpty, present } from '../../../setup/present.ts';
import { isFullSize } from '../../../setup/suite-size.ts';

const braces = `{L} {${id(0)}} {} {{A}} علی 👩‍🚀`;
const inGroups = {
  type: 'groups',
  protocol: 'pbft',
  instruction: braces,
  note: 'Secret note.',
} as const;
const question: CustomQuestion = {
  type: 'question',
  text: braces,
  answers: ['no', braces, 'maybe'],
  right: 1,
  why: 'Secret why.',
  note: 'Secret note.',
};
const agendaWith = (...items: AgendaItem[]): Agenda => ({ version: 1, title: 'Week 3', items });
const lesson = (name: string): AgendaItem => ({ type: 'lesson', id: name });
const playedOf = async (item: AgendaItem) =>
  (await resolveLessonChoice({ agenda: agendaWith(item), index: 0 })).content as SlideItem;
const viewOf = (run: LessonRun) =>
  withMentionsResolved(
    publicLessonView(present(lessonOf(run)), run, emptyLessonProgress, null),
    () => 'Ana',
  );

async function runItem(item: AgendaItem) {
  const content = await playedOf(item);
  const own = lessonFromItem('own/1', content);
  const run = { ...initialLessonRun(own, [], 0), item: content, place: { index: 0, count: 1 } };
  const ballots = new Ballots();
  const voters = new Set([id(0), id(1)]);
  const input = {
    voters,
    areVotersKnown: true,
    present: [],
    convicted: [],
    wiped: [],
    isForked: false,
    now: 0,
  };
  return {
    ballots,
    runner: new LessonRunner(own, run, () => input, { ballots, isByName: () => false }),
  };
}

describe('items without a cluster', () => {
  test('a custom question is counted and scored, and guests learn its answer only at its end', async () => {
    const { runner, ballots } = await runItem(question);
    const { turn, text } = present(viewOf(runner.run).question);
    expect(text).toBe(braces);
    runner.onVote(id(0), { turn, answer: 1 });
    runner.onVote(id(1), { turn, answer: 2 });
    runner.next();
    const publicRun = withoutRightAnswer(runner.run);
    expect(publicRun).toMatchObject({ phase: 'voted', item: { right: null } });
    expect(JSON.stringify(publicRun)).not.toContain('Secret');
    expect(withRightAnswer(publicRun, agendaWith(question))).toEqual(runner.run);

    runner.next();
    const { poll, caption } = viewOf(withoutRightAnswer(runner.run));
    expect(poll).toMatchObject({
      right: 1,
      why: question.why,
      answers: [{ count: 0 }, { count: 1, text: braces }, { count: 1 }],
    });
    expect(caption).toBe(`The right answer: ${braces}`);
    expect([...ballots.scores(pollsOf(runner.lesson, runner.run))]).toEqual([[id(0), 1]]);
  });

  test('the longest sentence of braces fits into a message, and stays as it is', async () => {
    const text = '{'.repeat(agendaLimits.textMax);
    const { runner } = await runItem({ type: 'sentence', text });
    expect(viewOf(runner.run)).toMatchObject({
      phase: 'verdict',
      caption: text,
      isCustomText: true,
    });
    expect(v.is(lessonRecordSchema, lessonRecordOf(runner.lesson, runner.run))).toBe(true);
  });

  test('groups show their instruction and not their note, and an unknown protocol gets a sentence', async () => {
    const { runner } = await runItem(inGroups);
    expect(viewOf(runner.run)).toMatchObject({ title: 'PBFT in groups', caption: braces });
    expect(JSON.stringify(runner.run)).not.toContain('Secret note');
    expect(await playedOf({ ...inGroups, protocol: 'constructor' })).toMatchObject({
      text: 'This version of Synod has no protocol “constructor”.',
    });
  });

  test('a scenario goes from stop to stop, and waits at each', async () => {
    const { runner } = await runItem({
      type: 'scenario',
      protocol: 'raft',
      name: 'split-vote',
      title: '',
    });
    const phases = [0, 1, 2].map(() => {
      runner.tick(600_000);
      const { phase } = runner.run;
      runner.next();
      return phase;
    });
    expect(phases).toEqual(['result', 'result', 'verdict']);
  });

  test('what only runs alone shows its address, and what is unknown says so', async () => {
    const byHand = { protocol: 'raft', name: 'figure-8-by-hand', title: '' };
    expect(await playedOf({ type: 'scenario', ...byHand })).toMatchObject({
      type: 'alone',
      route: 'scenarios/raft/figure-8-by-hand',
    });
    expect(await playedOf(lesson('newer'))).toMatchObject({
      text: 'This version of Synod has no lesson “newer”.',
    });
    expect(
      await playedOf({ type: 'scenario', protocol: 'constructor', name: 'x', title: '' }),
    ).toMatchObject({ text: 'This version of Synod has no scenario “x”.' });
  });

  if (isFullSize) {
    test('every scenario of the catalog fits into a message', async () => {
      const groups = (await loadScenarioCatalog()).filter(
        ({ title }) => !title.endsWith('mistakes'),
      );
      for (const { item } of nonEmpty(groups.flatMap(({ entries }) => entries))) {
        const content = await playedOf(item);
        expect(v.is(slideItemSchema, content) && 'route' in content, JSON.stringify(item)).toBe(
          true,
        );
      }
    });

    test('a classic mistake stops at its violation, and at the same moment without it', async () => {
      const group = (await loadScenarioCatalog()).find(
        ({ title }) => title === 'Raft: classic mistakes',
      );
      expect(await playedOf(present(group?.entries[0]).item)).toMatchObject({
        stops: [
          { title: 'Start' },
          { text: expect.stringContaining('A checker found a violation') },
          { text: expect.stringContaining('no checker has found') },
        ],
      });
    });
  }
});

describe('links and files', () => {
  const agenda = agendaWith(
    lesson('one-list'),
    question,
    lesson('one-list'),
    lesson('newer'),
    inGroups,
  );
  const link = present(agendaLink(agenda));

  test('they give the same agenda back, and that for students has no notes', async () => {
    expect(
      parseAgendaLink(` https://example.org/${link.slice(0, 40)}\n${link.slice(40)} `),
    ).toEqual(agenda);
    expect(await readAgendaFile(agendaFile(agenda))).toEqual(agenda);
    expect(JSON.stringify(withoutPrivateNotes(agenda))).not.toContain('Secret note');
  });

  test('every wrong letter and every missing end is noticed', () => {
    for (let at = '#/agenda/'.length; at < link.length; at += 7) {
      const changed = link.slice(0, at) + (link[at] === 'a' ? 'b' : 'a') + link.slice(at + 1);
      expect(() => parseAgendaLink(changed)).toThrow('incomplete or damaged');
      expect(() => parseAgendaLink(link.slice(0, at))).toThrow('incomplete or damaged');
    }
    expect(encodeLinkPayload(' '.repeat(5_000_000))).toBeNull();
  });

  test.each([
    [
      agendaWith(question, { ...question, answers: ['one'] }),
      'Item 2 in the file: “answers” has fewer than 2 entries.',
    ],
    [agendaWith({ ...question, text: 'x'.repeat(501) }), '“text” has more than 500 characters'],
    [agendaWith(...Array.from({ length: 41 }, () => question)), '“items” has more than 40 entries'],
    [agendaWith({ ...question, hint: '' }), 'Item 1 in the file: “hint” is an unknown key.'],
    [agendaWith({ ...question, '\u001b[2J': '' }), '“?” is an unknown key'],
    [agendaWith({ ...question, why: undefined }), '“why” is missing'],
    [agendaWith({ ...question, answers: ['a', 2] }), '“answers[1]” must be a text'],
    [agendaWith({ type: 'quiz' }), '“type” must be "lesson" or "scenario" or'],
    [{ ...agenda, author: 'Ana' }, 'The agenda in the file: “author” is an unknown key.'],
    [[], 'no agenda of Synod'],
  ])('a bad file gets a sentence (%#)', async (data, sentence) => {
    await expect(readAgendaFile(new Blob([JSON.stringify(data)]))).rejects.toThrow(sentence);
  });

  test.each([
    ['{\n "items": [1,\n ]\n}', 'a comma too many at line 2, column 13'],
    ['{"title": "a",}', 'a comma too many at column 14'],
    ['{"title": "a"\n "items": []}', 'a comma or } is missing at line 2, column 2'],
    ['{\n// Week 3\n}', 'a comment at line 2, column 1'],
    ['{"title": “a”}', 'another quotation mark than " at column 11'],
    ['{title: "a"}', 'a key in double quotes is missing at column 2'],
    ['{"title": "a\nb"}', 'a line break or a tab inside a text at line 1, column 13'],
    ['{"title": "C:\\a"}', 'a backslash that must be doubled at column 14'],
    ['{"right": None}', 'a value in the form of JSON is missing at column 11'],
    ['{"title": "a', 'it ends too early at column 13'],
    ['{} {}', 'more text after its end at column 4'],
  ])('the file %j gets its cause and place', async (text, mistake) => {
    await expect(readAgendaFile(new Blob([text]))).rejects.toThrow(
      `The file cannot be read: not JSON: ${mistake}.`,
    );
  });

  test('an unfinished question keeps an agenda from starting', () => {
    expect(agendaProblem(agenda)).toBe('');
    expect(agendaProblem(agendaWith(question, { ...question, answers: ['a', ' '] }))).toBe(
      'Item 2: Answer 2 is empty.',
    );
  });
});

describe('choosing', () => {
  test('every lesson assumes only lessons that exist, and the two workshops have them in order', () => {
    expect(lessons.flatMap(({ assumes }) => assumes).filter((name) => !lessonNamed(name))).toEqual(
      [],
    );
    const warnings = [...builtInAgendas.values()].flatMap(({ items }) =>
      items.map((_, i) => prerequisiteWarning(items, i)),
    );
    expect(new Set(warnings)).toEqual(new Set(['']));
    expect(prerequisiteWarning([lesson('two-are-left'), lesson('one-list')], 0)).toContain(
      'comes later',
    );
  });

  test('the search finds lessons by their protocol', () => {
    const found = searchCatalog(lessonCatalog, ' TENDERMINT lock').flatMap(
      ({ entries }) => entries,
    );
    expect(found.map(({ item }) => item)).toEqual([lesson('locked-in')]);
  });

  test('the search finds every lesson by its subject', () => {
    for (const { id, subject } of nonEmpty(lessons)) {
      const found = searchCatalog(lessonCatalog, subject).flatMap(({ entries }) => entries);
      expect(found.map(({ item }) => item)).toContainEqual(lesson(id));
    }
  });

  test('the handout has the prediction of a lie in groups, and its answer only for the lecturer', () => {
    const item = experimentItemOf('raft-liar');
    expect(handoutQuestions(item, true)).toMatchObject([{ right: 1 }]);
    expect(handoutQuestions(item, false)).toMatchObject([{ right: null, why: '' }]);
  });

  test('the handout for students has no answer and no letter of a role in braces', () => {
    const printed = lessons.flatMap((one) => handoutQuestions(lesson(one.id), false));
    expect(printed).toHaveLength(lessons.length);
    expect(
      printed.filter(({ right, why, text }) => right !== null || why || text.includes('{')),
    ).toEqual([]);
  });
});
