/** Draws the slides after each lie in groups, for groups of every size and with long names. It needs no room. */
import { lessonFromItem } from '#features/workshop/lessons/agenda/agenda-lesson.ts';
import { experimentItemOf } from '#features/workshop/lessons/agenda/experiments.ts';
import { withMentionsResolved } from '#features/workshop/lessons/lesson-run.ts';
import { emptyLessonProgress } from '#features/workshop/lessons/runner/lesson-runner.ts';
import { initialLessonRun } from '#features/workshop/lessons/runner/run-transitions.ts';
import { publicLessonView } from '#features/workshop/ui/lessons/view.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { dealRoles } from '#runtime/groups/experiments/roles.ts';
import { groupQuorum } from '#runtime/groups/rules.ts';
import {
  experimentNames,
  experiments,
  isLieExperiment,
  type ExperimentName,
  type ToldLie,
} from '#runtime/hall/experiment-messages.ts';
import { experimentTexts } from '#ui/screens/groups/experiments/experiment-text.ts';
import { ensureSlidePage } from '../../screenshots/lessons/build-page.ts';
import type * as SlidePage from '../../screenshots/lessons/page.ts';
import type { PlayedSlide } from '../../screenshots/lessons/played-slides.ts';
import { present } from '../../setup/present.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { illegibleTextsOn, projectorViewport } from '../helpers/wall.ts';

declare const slidePage: typeof SlidePage;

const names = [
  'Maximiliane Schwarzenberg',
  'Li Wei',
  'Oluwaseun',
  'Ana',
  'Christopher',
  'Eva',
  'Bo',
];
const lies = experimentNames.filter(isLieExperiment);

/** The lie as the roles of the experiment tell it. */
function lieIn(experiment: ExperimentName, size: number): ToldLie {
  const { protocol } = experiments[experiment];
  const running = Array(size).fill({ name: '', condition: 'running', liar: null });
  const picture = { number: 12, state: 'commits', seats: running, leader: 0, unseated: 0 } as const;
  const { accomplices, victims } = present(dealRoles(experiment, '', picture));
  const seats = running.map((_, seat): ToldLie['seats'][number] => {
    const id = String(seat).repeat(32) as MemberId;
    const liar = { id, told: null, says: null, isConvicted: protocol === 'pbft' };
    if (seat === 0) return { ...liar, role: 'liar' };
    if (accomplices.includes(seat)) return { ...liar, role: 'accomplice' };
    const told = victims.includes(seat) ? 1 : 0;
    const says = experiment === 'pbft-liar' ? 0 : told;
    return { id, role: 'honest', told, says, isConvicted: false };
  });
  return { group: 12, words: [2, 1], quorum: groupQuorum(protocol, size), seats };
}

function slidesOf(experiment: ExperimentName, size: number): Omit<PlayedSlide, 'self'>[] {
  const { type, protocol, instruction } = experimentItemOf(experiment);
  const item = {
    type,
    protocol,
    instruction,
    experiment,
    title: experimentTexts[experiment].title,
  };
  const lesson = lessonFromItem('item', item);
  const apart = { clusters: 2, broken: 1 };
  const counts = lies.map((name) => ({ experiment: name, clusters: 12, withEffect: 11, apart }));
  const groupResults = { counts, lie: lieIn(experiment, size) };
  const votes = [
    { step: 0, turns: [1], phase: 'over', isByName: false, counts: [[4, 18, 30]] },
  ] as const;
  return lesson.steps.map((_, step) => {
    const phase = step + 1 < lesson.steps.length ? 'result' : 'verdict';
    const run = {
      ...initialLessonRun(lesson, [], 0),
      item,
      step,
      phase,
      votes,
      groupResults,
    } as const;
    const unnamed = publicLessonView(lesson, run, emptyLessonProgress, null);
    const view = withMentionsResolved(unnamed, (id) => present(names[Number(id[0])]));
    return {
      name: `${experiment}, ${size} seats, slide ${step + 1}`,
      view: { ...view, own: null },
    };
  });
}

const slides = lies.flatMap((experiment) =>
  [3, 4, 5, 6, 7]
    .filter((size) => size > 3 || experiments[experiment].protocol === 'raft')
    .flatMap((size) => slidesOf(experiment, size)),
);

test('each slide after a lie fits a wall and a phone', async ({ page }) => {
  const show = (slide: PlayedSlide) =>
    page.evaluate((json) => slidePage.show(JSON.parse(json)), JSON.stringify(slide));
  await page.goto(await ensureSlidePage());
  await page.setViewportSize(projectorViewport);
  for (const slide of slides) {
    await show({ ...slide, self: null });
    expect.soft(await illegibleTextsOn(page), slide.name).toEqual([]);
  }
  await page.setViewportSize({ width: 360, height: 640 });
  await page.emulateMedia({ colorScheme: 'dark' });
  for (const slide of slides) {
    await show({ ...slide, self: 'f'.repeat(32) as MemberId });
    // A phone has smaller text than a wall, and may scroll down.
    const faults = (await illegibleTextsOn(page)).filter((fault) => fault.startsWith('overlap'));
    expect.soft(faults, slide.name).toEqual([]);
    expect
      .soft(await page.evaluate(() => document.documentElement.scrollWidth), slide.name)
      .toBe(360);
  }
});
