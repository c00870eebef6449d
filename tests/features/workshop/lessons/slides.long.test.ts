/** What a slide says, and what a wall leaves out. lessons.long.test.ts counts the words of every lesson. */
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { lessonFromItem } from '#features/workshop/lessons/agenda/agenda-lesson.ts';
import type { SlideItem } from '#features/workshop/lessons/agenda/agenda.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { lessons } from '#features/workshop/lessons/content/index.ts';
import {
  lessonRecordOf,
  lessonRolesOf,
  withMentionsResolved,
} from '#features/workshop/lessons/lesson-run.ts';
import { emptyLessonProgress } from '#features/workshop/lessons/runner/lesson-runner.ts';
import {
  roleAct,
  secretCardAct,
  type Lesson,
  type LessonStep,
} from '#features/workshop/lessons/lesson.ts';
import type { LessonRun, Workshop } from '#features/workshop/lessons/messages.ts';
import { initialLessonRun } from '#features/workshop/lessons/runner/run-transitions.ts';
import { withoutPastScenes } from '#features/workshop/lessons/scenes/past-scenes.ts';
import { publicLessonView } from '#features/workshop/ui/lessons/view.ts';
import { lecturerNotesOf } from '#features/workshop/ui/remote/lecturer-notes.ts';
import { r } from '../../../protocols/fixtures/ids.ts';
import { nonEmpty, present } from '../../../setup/present.ts';
import { endedRunOf } from './play-lesson.ts';
import { uncountedName, visibleWordsIn } from './visible-words.ts';
import { someScores, wallSlidesOf, wallWordsMax, wordsOnWall, wordySlides } from './wall-slides.ts';

const names = ['Ana', 'Ben', 'Eva', 'Tom'];
const startOf = (lesson: Lesson): LessonRun =>
  initialLessonRun(
    lesson,
    lessonRolesOf(lesson, 0).map((role, i) => ({ role, id: r(i), isBot: false })),
    0,
  );
const viewOf = (lesson: Lesson, run: LessonRun) => ({
  ...withMentionsResolved(
    publicLessonView(lesson, run, emptyLessonProgress, null),
    (id) => names[run.cast.findIndex((one) => one.id === id)] ?? '',
  ),
  own: null,
});
const wallTextOf = (lesson: Lesson, run: LessonRun): string =>
  wordsOnWall(viewOf(lesson, run)).words.join(' ');

/** `twoAreLeftLesson`, with these changes of its steps. */
const lessonWith = (...changes: readonly Partial<LessonStep>[]): Lesson => ({
  ...twoAreLeftLesson,
  steps: twoAreLeftLesson.steps.map((step, i) => ({ ...step, ...changes[i] })) as never,
});

test('the count has all that a reader sees, but for names, answers and the picture', () => {
  const html = `<h1>Two <span>le</span><span>ft</span></h1><p class="unseen">step <b>1</b></p><p>${uncountedName}’s 3 · s</p>
    <div class="scene" aria-label="a > b"><svg><path /><text>leads</text></svg></div>
    <span class="answer">Yes <span class="tag">✓ right</span></span><p>Next</p>`;
  expect(visibleWordsIn(html)).toEqual({
    words: ['Two', 'left', '3', 's', 'right', 'Next'],
    pictureWords: ['leads'],
  });
});

describe('an instruction', () => {
  test.each([
    [[roleAct('C', 'Heal the links')], 'Tom: heal the links.'],
    [
      [roleAct('A', 'Buy'), roleAct('L', 'Lie to {B}'), roleAct('C', 'Buy')],
      'Ben and Tom: buy.\nAna: lie to Eva.',
    ],
    [[roleAct('all', 'Crash')], 'Everybody: crash.'],
    [[roleAct('A', 'Write'), roleAct('all', 'Wait')], 'Ben: write.\nEverybody else: wait.'],
    [[secretCardAct('L', 'You lie.')], 'Everybody: read your secret card.'],
  ])('is made from the acts: %#', (acts, instruction) => {
    const lesson = lessonWith({ acts, caption: '{L} leads.', waits: 'a commit' });
    const at = (change: Partial<LessonRun>) => viewOf(lesson, { ...startOf(lesson), ...change });
    expect(at({ phase: 'act' })).toMatchObject({ caption: instruction, setting: 'Ana leads.' });
    expect(at({ phase: 'act', isLate: true }).caption).toBe('Waiting for a commit.');
    expect(at({ phase: 'watch' }).caption).toBe('Waiting for a commit.');
  });

  test('is an order in every lesson, so it can follow a name', () => {
    const acts = nonEmpty(lessons.flatMap(({ steps }) => steps.flatMap(({ acts = [] }) => acts)));
    const labels = acts.filter(({ card }) => !card).map(({ label }) => label);
    expect(labels.filter((label) => /\b(I|[Mm]y|me|myself)\b/.test(label))).toEqual([]);
  });
});

describe('a wall', () => {
  const withLastResult = (run: LessonRun, change: Partial<LessonRun['results'][number]>) => ({
    ...run,
    results: run.results.with(-1, { ...present(run.results.at(-1)), ...change }),
  });

  test.each(['result', 'verdict'] as const)('names a report that its %s lacks', async (phase) => {
    const run = { ...(await endedRunOf(twoAreLeftLesson)), phase };
    const leftOut = present(run.cast[1]).id;
    expect(wallTextOf(twoAreLeftLesson, run)).not.toMatch(/report/i);
    expect(wallTextOf(twoAreLeftLesson, withLastResult(run, { leftOut }))).toContain(
      'Without the report of Ben.',
    );
  });

  test('says that a result was not expected, and the verdict shows it without a label', async () => {
    const lesson = lessonWith({ recap: 'Two run' }, { recap: 'Three run' });
    const run = withLastResult(await endedRunOf(twoAreLeftLesson), { isExpected: false });
    expect(wallTextOf(lesson, { ...run, phase: 'result' })).toContain('Not as expected.');
    expect(viewOf(lesson, run).recap.map(({ label }) => label)).toEqual(['']);
  });

  test('gets the pictures of a verdict, although it has seen none of the steps', async () => {
    const lesson = lessonWith({ recap: 'Two run' }, { recap: 'Three run' });
    const run = await endedRunOf(twoAreLeftLesson);
    const sent = withoutPastScenes({ run, past: [] } as unknown as Workshop, lesson);
    expect(viewOf(lesson, present(sent.run)).recap).toHaveLength(2);
    expect(wallTextOf(lesson, present(sent.run))).toContain('Two run Three run');
  });

  const ten = 'word '.repeat(10);
  const twenty = ten + ten;
  test.each<SlideItem>([
    { type: 'question', title: 'Week 3', text: twenty, answers: ['a', 'b'], right: 1, why: ten },
    { type: 'sentence', title: 'Week 3', text: twenty },
    { type: 'groups', title: 'Raft in groups', protocol: 'raft', instruction: twenty },
    { type: 'alone', title: 'Figure 8', route: 'scenarios/raft/figure-8-by-hand' },
  ])('adds few words to a $type of an agenda', (item) => {
    vi.stubGlobal('location', new URL('https://synod.example/'));
    onTestFinished(() => void vi.unstubAllGlobals());
    const lesson = lessonFromItem('item', item);
    const slides = nonEmpty(wallSlidesOf(lesson, { ...startOf(lesson), item }));
    expect(wordySlides(slides)).toEqual([]);
  });

  test('has only the last three verdicts in the summary, however long the workshop was', () => {
    const past = lessons.map((lesson) => lessonRecordOf(lesson, startOf(lesson)));
    const { words } = wordsOnWall({ past, topScores: someScores });
    expect(words.join(' ')).toContain(present(lessons.at(-1)).title);
    expect(words.length).toBeLessThanOrEqual(3 * wallWordsMax);
  });
});

test('the notes have the real case that the wall leaves out', () => {
  for (const lesson of nonEmpty(lessons.filter(({ realCase }) => realCase))) {
    const { text, model, sources } = present(lesson.realCase);
    const { lines } = lecturerNotesOf(startOf(lesson), null, () => '');
    const notes = lines.map((line) => line.text).join(' ');
    const parts = [text, model, ...sources.map(({ href }) => href)];
    expect(parts.filter((part) => !notes.includes(part))).toEqual([]);
  }
});
