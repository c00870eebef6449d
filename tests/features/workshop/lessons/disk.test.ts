/** The disk as an act of a lesson (DK1). */
import { expect, test } from 'vitest';
import { lyingDisk } from '#protocols/shared/contract/disk-fault.ts';
import { isLie } from '#features/workshop/lessons/roles/cast.ts';
import { twoAreLeft } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import {
  act,
  atRest,
  crash,
  get,
  heal,
  order,
  restart,
  type Act,
  type Lesson,
  type LessonAction,
  type LessonStep,
} from '#features/workshop/lessons/lesson.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated.ts';
import { playTo } from './play.ts';

const lie: LessonAction = { device: { disk: lyingDisk } };

const step = (...acts: Act[]): LessonStep => ({
  title: 'A step',
  say: '',
  acts,
  look: 'logs',
  waits: 'an answer',
  until: atRest,
  result: () => '',
});

/** `last`: what A does just before the crashes. */
const lessonWith = (...last: LessonAction[]): Lesson => ({
  ...twoAreLeft,
  steps: [
    { ...step(order('L', 'tea')), cluster: { protocol: 'raft', seats: 3 } },
    step(act('B', 'Crash', crash), act('A', 'Make the disk lie', lie)),
    step(order('L', 'pizza')),
    step(act('A', 'Go on', ...last)),
    step(act('L', 'Crash', crash), act('A', 'Crash', crash)),
    step(act('A', 'Restart', restart), act('B', 'Restart', restart)),
    step(act('B', 'Read', get('lunch'))),
  ],
});

test.each([
  ['still lies', 'tea', lie],
  ['is healed first', 'pizza', heal],
])('[DKS5] if the disk of a lesson %s, a read gets %s', async (_, value, last) => {
  const played = await SimulatedLesson.open(lessonWith(last), 1);
  playTo(played, (run) => run.step === 6 && run.phase === 'result');
  expect(played.timeline.simulation.clients.history.at(-1)?.result).toEqual({ ok: true, value });
  expect(played.participants.map(({ hasDeviated }) => hasDeviated)).toEqual([false, false, false]);
});

test('a lesson needs leave to lie for a lying disk, and not for a repair', () => {
  expect([isLie(lie), isLie({ device: { disk: null } })]).toEqual([true, false]);
});
