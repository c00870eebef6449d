/** Homework calls an item done only if the student has done it. */
import { afterEach, expect, test } from 'vitest';
import type { AgendaItem } from '#features/workshop/lessons/agenda/agenda.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { Homework } from '#features/workshop/ui/agenda/homework/homework.svelte.ts';
import { browserStorage } from '#runtime/platform/site-data.ts';
import { loadScenario } from '#ui/screens/alone/scenarios.ts';
import { markScenarioSolved } from '#ui/screens/alone/solved-scenarios.ts';

const homeworkOf = (item: AgendaItem) => new Homework({ version: 1, title: '', items: [item] });

afterEach(() => {
  for (const key of browserStorage.keys())
    if (/^synod-(homework|solved)\//.test(key)) browserStorage.drop(key);
});

test('a lesson whose question was skipped is not done', () => {
  const homework = homeworkOf({ type: 'lesson', id: twoAreLeftLesson.id });
  homework.finishLesson(twoAreLeftLesson);
  expect(homework.progress.done).toEqual([]);
  homework.saveAnswer({ step: 0, question: '', answer: 0, chosen: '', outcome: null });
  homework.finishLesson(twoAreLeftLesson);
  expect(homework.progress.done).toEqual([0]);
});

test('a scenario with tasks is done once they are solved in another tab', async () => {
  const item = { type: 'scenario', protocol: 'raft', name: 'figure-8-by-hand', title: '' } as const;
  const homework = homeworkOf(item);
  expect(homework.progress.done).toEqual([]);
  markScenarioSolved((await loadScenario(item.protocol, item.name)).scenario);
  homework.noteSolvedScenarios();
  expect([homework, homeworkOf(item)].map(({ progress }) => progress.done)).toEqual([[0], [0]]);
});
