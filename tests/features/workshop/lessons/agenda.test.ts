/** A custom agenda: its items in the lesson runner, its links and files, and what the editor and the handout say. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { linkLetters } from '#runtime/budget/packed.ts';
import { itemLesson, withAnswer, withoutAnswer } from '#features/workshop/lessons/agenda-lesson.ts';
import {
  agendaLimits,
  playedItemSchema,
  withoutNotes,
  type Agenda,
  type AgendaItem,
  type OwnQuestion,
  type PlayedItem,
} from '#features/workshop/lessons/agenda.ts';
import { Ballots } from '#features/workshop/lessons/votes/ballots.ts';
import { Conductor, noProgress } from '#features/workshop/lessons/conductor.ts';
import {
  agendas,
  lessonNamed,
  lessonOf,
  lessons,
} from '#features/workshop/lessons/content/index.ts';
import { recordSchema, type LessonRun } from '#features/workshop/lessons/messages.ts';
import { firstRun } from '#features/workshop/lessons/moves.ts';
import { lessonRecordOf, pollsOf } from '#features/workshop/lessons/run.ts';
import { replicaNumbered as id } from '#runtime/simulator/machine.ts';
import {
  lessonGroups,
  matching,
  scenarioGroups,
} from '#features/workshop/ui/agenda/editor/catalog.ts';
import { orderWarning } from '#features/workshop/ui/agenda/facts.ts';
import { printedQuestions } from '#features/workshop/ui/agenda/handout/handout.ts';
import { agendaProblem, chosen } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
import {
  agendaFile,
  agendaInFile,
  agendaInLink,
  agendaLink,
} from '#features/workshop/ui/lessons/agendas/agenda-link.ts';
import { lessonView, viewWithNames } from '#features/workshop/ui/lessons/view.ts';
import { nonEmpty, present } from '../../../setup/present.ts';
import { isFullSize } from '../../../setup/size.ts';

const braces = `{L} {${id(0)}} {} {{A}} علی 👩‍🚀`;
const question: OwnQuestion = {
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
  (await chosen({ agenda: agendaWith(item), index: 0 })).played as PlayedItem;
const viewOf = (run: LessonRun) =>
  viewWithNames(lessonView(present(lessonOf(run)), run, noProgress, null), () => 'Ana');

async function conducted(item: AgendaItem) {
  const played = await playedOf(item);
  const own = itemLesson('own/1', played);
  const run = { ...firstRun(own, [], 0), item: played, place: { index: 0, count: 1 } };
  const ballots = new Ballots();
  const voters = new Set([id(0), id(1)]);
  const around = {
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
    conductor: new Conductor(own, run, () => around, { ballots, isByName: () => false }),
  };
}

describe('items without a cluster', () => {
  test('a custom question is counted and scored, and guests learn its answer only at its end', async () => {
    const { conductor, ballots } = await conducted(question);
    const { turn, text } = present(viewOf(conductor.run).question);
    expect(text).toBe(braces);
    conductor.onVote(id(0), { turn, answer: 1 });
    conductor.onVote(id(1), { turn, answer: 2 });
    conductor.next();
    const told = withoutAnswer(conductor.run);
    expect(told).toMatchObject({ phase: 'voted', item: { right: null } });
    expect(JSON.stringify(told)).not.toContain('Secret');
    expect(withAnswer(told, agendaWith(question))).toEqual(conductor.run);

    conductor.next();
    const { poll, caption } = viewOf(withoutAnswer(conductor.run));
    expect(poll).toMatchObject({
      right: 1,
      why: question.why,
      answers: [{ count: 0 }, { count: 1, text: braces }, { count: 1 }],
    });
    expect(caption).toBe(`The right answer: ${braces}`);
    expect([...ballots.scores(pollsOf(conductor.lesson, conductor.run))]).toEqual([[id(0), 1]]);
  });

  test('the longest sentence of braces fits into a message, and stays as it is', async () => {
    const text = '{'.repeat(agendaLimits.textMax);
    const { conductor } = await conducted({ type: 'sentence', text });
    expect(viewOf(conductor.run)).toMatchObject({
      phase: 'verdict',
      caption: text,
      isOwnText: true,
    });
    expect(v.is(recordSchema, lessonRecordOf(conductor.lesson, conductor.run))).toBe(true);
  });

  test('a scenario goes from stop to stop, and waits at each', async () => {
    const { conductor } = await conducted({
      type: 'scenario',
      protocol: 'raft',
      name: 'split-vote',
      title: '',
    });
    const phases = [0, 1, 2].map(() => {
      conductor.tick(600_000);
      const { phase } = conductor.run;
      conductor.next();
      return phase;
    });
    expect(phases).toEqual(['result', 'result', 'verdict']);
  });

  test('what only runs alone shows its address, and what is unknown says so', async () => {
    expect(await playedOf(lesson('three-of-five'))).toMatchObject({
      type: 'alone',
      route: 'lessons/three-of-five',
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
      const groups = (await scenarioGroups()).filter(({ title }) => !title.endsWith('mistakes'));
      for (const { item } of nonEmpty(groups.flatMap(({ entries }) => entries))) {
        const played = await playedOf(item);
        expect(v.is(playedItemSchema, played) && 'route' in played, JSON.stringify(item)).toBe(
          true,
        );
      }
    });

    test('a classic mistake stops at its violation, and at the same moment without it', async () => {
      const group = (await scenarioGroups()).find(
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
  const agenda = agendaWith(lesson('one-list'), question, lesson('one-list'), lesson('newer'));
  const link = present(agendaLink(agenda));

  test('they give the same agenda back, and that for students has no notes', async () => {
    expect(agendaInLink(` https://example.org/${link.slice(0, 40)}\n${link.slice(40)} `)).toEqual(
      agenda,
    );
    expect(await agendaInFile(agendaFile(agenda))).toEqual(agenda);
    expect(JSON.stringify(withoutNotes(agenda))).not.toContain('Secret note');
  });

  test('every wrong letter and every missing end is noticed', () => {
    for (let at = '#/agenda/'.length; at < link.length; at += 7) {
      const changed = link.slice(0, at) + (link[at] === 'a' ? 'b' : 'a') + link.slice(at + 1);
      expect(() => agendaInLink(changed)).toThrow('incomplete or damaged');
      expect(() => agendaInLink(link.slice(0, at))).toThrow('incomplete or damaged');
    }
    expect(linkLetters(' '.repeat(5_000_000))).toBeNull();
  });

  test.each([
    [agendaWith(question, { ...question, answers: ['one'] }), 'Item 2 in the file is damaged'],
    [agendaWith({ ...question, text: 'x'.repeat(501) }), 'Item 1 in the file is longer'],
    [agendaWith(...Array.from({ length: 41 }, () => question)), 'The agenda in the file is longer'],
    [[], 'no agenda of Synod'],
  ])('a bad file gets a sentence (%#)', async (data, sentence) => {
    await expect(agendaInFile(new Blob([JSON.stringify(data)]))).rejects.toThrow(sentence);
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
    const warnings = [...agendas.values()].flatMap(({ items }) =>
      items.map((_, i) => orderWarning(items, i)),
    );
    expect(new Set(warnings)).toEqual(new Set(['']));
    expect(orderWarning([lesson('two-are-left'), lesson('one-list')], 0)).toContain('comes later');
  });

  test('the search finds lessons by their protocol', () => {
    const found = matching(lessonGroups, ' TENDERMINT lock').flatMap(({ entries }) => entries);
    expect(found.map(({ item }) => item)).toEqual([lesson('locked-in')]);
  });

  test('the handout for students has no answer and no letter of a role in braces', () => {
    const printed = lessons.flatMap((one) => printedQuestions(lesson(one.id), false));
    expect(printed).toHaveLength(lessons.length);
    expect(
      printed.filter(({ right, why, text }) => right !== null || why || text.includes('{')),
    ).toEqual([]);
  });
});
