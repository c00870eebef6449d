/** The disk as an act of a lesson (DK1). */
import { expect, test } from 'vitest';
import { lyingDisk } from '#protocols/shared/contract/disk-fault.ts';
import { isLieAction } from '#features/workshop/lessons/roles/assign-roles.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import {
  roleAct,
  isQuiescent,
  crashAction,
  getAction,
  healAction,
  writeLunchAct,
  restartAction,
  type RoleAct,
  type Lesson,
  type LessonAction,
  type LessonStep,
} from '#features/workshop/lessons/lesson.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated-lesson.ts';
import { playLessonUntil } from './play-lesson.ts';

const lie: LessonAction = { device: { disk: lyingDisk } };

const step = (...acts: RoleAct[]): LessonStep => ({
  title: 'A step',
  caption: '',
  acts,
  waits: 'an answer',
  until: isQuiescent,
  result: () => '',
});

/** `last`: what A does just before the crashes. */
const lessonWith = (...last: LessonAction[]): Lesson => ({
  ...twoAreLeftLesson,
  steps: [
    { ...step(writeLunchAct('L', 'tea')), cluster: { protocol: 'raft', seats: 3 } },
    step(roleAct('B', 'Crash', crashAction), roleAct('A', 'Make the disk lie', lie)),
    step(writeLunchAct('L', 'pizza')),
    step(roleAct('A', 'Go on', ...last)),
    step(roleAct('L', 'Crash', crashAction), roleAct('A', 'Crash', crashAction)),
    step(roleAct('A', 'Restart', restartAction), roleAct('B', 'Restart', restartAction)),
    step(roleAct('B', 'Read', getAction('lunch'))),
  ],
});

test.each([
  ['still lies', 'tea', lie],
  ['is healed first', 'pizza', healAction],
])('[DKS5] if the disk of a lesson %s, a read gets %s', async (_, value, last) => {
  const simulation = await SimulatedLesson.open(lessonWith(last), 1);
  playLessonUntil(simulation, (run) => run.step === 6 && run.phase === 'result');
  expect(simulation.timeline.simulation.clients.history.at(-1)?.result).toEqual({
    ok: true,
    value,
  });
  expect(simulation.participants.map(({ hasDeviated }) => hasDeviated)).toEqual([
    false,
    false,
    false,
  ]);
});

test('a lesson needs leave to lie for a lying disk, and not for a repair', () => {
  expect([isLieAction(lie), isLieAction({ device: { disk: null } })]).toEqual([true, false]);
});
