/** Whole lessons in a room. `npm run lab -- search` plays all of them with fresh seeds, at all sizes. */
import { expect, test } from 'vitest';
import { lessons } from '#features/workshop/lessons/content/index.ts';
import { hasSecretCards } from '#features/workshop/lessons/lesson-run.ts';
import { lessonRows } from '../../features/workshop/lessons/lesson-rows.ts';
import { nonEmpty } from '../../setup/present.ts';
import { bySuiteSize, isFullSize, isReleaseSize } from '../../setup/suite-size.ts';
import { describeLecturePlan, lectureCommandOf, lecturePlanOf } from '../lectures/lecture-plan.ts';
import { playLecture } from '../lectures/lecture.ts';

/** A room takes several seconds. So the quick size has one lesson for each thing that only some lessons do. */
const samples = {
  'cuts links': 'both-sides',
  'has secret cards': 'find-the-liar',
  'wipes a disk': 'a-new-disk',
  'has no log': 'whose-value-wins',
};
/** These take longer still, and the printer and the banks have stories of their own. */
const slowSamples = { 'has a printer': 'who-is-here', 'has two banks': 'two-banks-order' };

/** The other lessons have three people. */
const otherSizes: Readonly<Record<string, number>> = {
  'both-sides': isReleaseSize ? 12 : 3,
  'a-new-disk': 1,
};

const sampleIds = Object.values(samples);
const lessonIds = lessonRows(lessons, [...sampleIds, ...Object.values(slowSamples)]).map(
  ({ id }) => id,
);

test.each(bySuiteSize({ quick: sampleIds, full: lessonIds }))(
  '%s reaches its verdict with a hall, a leaver and a reload',
  async (lesson) => {
    const plan = lecturePlanOf({ lesson, seed: 1, people: otherSizes[lesson] ?? 3 });
    const { failure } = await playLecture(plan);
    expect(failure, `${describeLecturePlan(plan)}\n${lectureCommandOf(plan)}\n`).toBeNull();
  },
);

const classSizes = isReleaseSize ? [1, 3, 12] : [3];
const walkThroughRooms = lessonRows(lessons)
  .filter(({ steps }) => steps.some(({ isReview }) => isReview))
  .flatMap(({ id }) => classSizes.map((people) => ({ lesson: id, people })));

test.each(bySuiteSize({ quick: [{ lesson: 'trust-nobody', people: 3 }], full: walkThroughRooms }))(
  '$lesson reaches its verdict with $people people in a classroom',
  async (choice) => {
    const plan = lecturePlanOf({ ...choice, seed: 2, venue: 'classroom' });
    expect((await playLecture(plan)).failure, `${lectureCommandOf(plan)}\n`).toBeNull();
  },
);

if (isFullSize) {
  test('whose-log strikes out a lost operation that comes back to its old place', async () => {
    const plan = lecturePlanOf({ lesson: 'whose-log', seed: 31_803_270, people: 3 });
    expect((await playLecture(plan)).failure).toBeNull();
  });

  // Other lessons begin the step again.
  test.each(nonEmpty(lessonRows(lessons, ['find-the-liar']).filter(hasSecretCards)))(
    '$id has true pictures although the lecturer reloads in its last step',
    async ({ id, steps }) => {
      const end = { step: steps.length - 1, afterMs: 0 };
      const { failure } = await playLecture({
        ...lecturePlanOf({ lesson: id, seed: 1, people: 5 }),
        isLecturerWall: true,
        reload: { ...end, phase: 'watch', who: 'the lecturer' },
        leave: { ...end, phase: 'verdict', how: 'goodbye' },
      });
      expect(failure).toBeNull();
    },
  );
}
