/** Homework calls an item done only if the student has done it. */
import { afterEach, describe, expect, test } from 'vitest';
import type { AgendaItem } from '#features/workshop/lessons/agenda/agenda.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { Homework } from '#features/workshop/ui/agenda/homework/homework.svelte.ts';
import { forgetRefusedWork } from '#ui/base/work/stored-work.ts';
import { loadScenario } from '#ui/screens/alone/setups/scenarios.ts';
import { markScenarioSolved } from '#ui/screens/alone/setups/solved-scenarios.ts';

const homeworkOf = (item: AgendaItem) => new Homework({ version: 1, title: '', items: [item] });

afterEach(forgetRefusedWork);

test('a lesson whose question was skipped is not done', () => {
  const homework = homeworkOf({ type: 'lesson', id: twoAreLeftLesson.id });
  homework.finishLesson(twoAreLeftLesson);
  expect(homework.progress.done).toEqual([]);
  homework.saveAnswer({ step: 0, question: '', answer: 0, chosen: '', outcome: null });
  homework.finishLesson(twoAreLeftLesson);
  expect(homework.progress.done).toEqual([0]);
});

describe('of a lesson’s question', () => {
  const item = { type: 'lesson', id: twoAreLeftLesson.id } as const;
  const given = (answer: number) => ({ step: 0, question: '', answer, chosen: '', outcome: null });
  const outcome = { right: 'Yes', isRight: true, why: '' };

  test('an answer is not right once the step has played in any tab', () => {
    const homework = homeworkOf(item);
    homeworkOf(item).noteStepsSeen(1);
    homework.saveAnswer(given(1));
    homework.saveOutcome(0, outcome);
    expect(homework.answerAt(0)).toMatchObject({ isLate: true, outcome: { isRight: false } });
  });

  test('the first answer counts, also if the step is played again before its result', () => {
    const homework = homeworkOf(item);
    homework.saveAnswer(given(0));
    homework.noteStepsSeen(1);
    homework.saveAnswer(given(1));
    expect(homework.progress.answers).toEqual([{ ...given(0), index: 0 }]);
  });

  test('an answer counts after Begin again, and the attempt has a number', () => {
    const homework = homeworkOf(item);
    homework.noteStepsSeen(1);
    homework.restart();
    homework.saveAnswer(given(1));
    homework.saveOutcome(0, outcome);
    expect(homework.progress).toMatchObject({ restarts: 1, answers: [{ outcome }] });
  });
});

test('a scenario with tasks is done once they are solved in another tab', async () => {
  const item = { type: 'scenario', protocol: 'raft', name: 'figure-8-by-hand', title: '' } as const;
  const homework = homeworkOf(item);
  expect(homework.progress.done).toEqual([]);
  markScenarioSolved((await loadScenario(item.protocol, item.name)).scenario);
  expect([homework, homeworkOf(item)].map(({ progress }) => progress.done)).toEqual([[0], [0]]);
});
