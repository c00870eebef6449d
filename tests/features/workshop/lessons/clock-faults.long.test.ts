/** The clock as an act of a lesson (CK1). */
import { expect, test } from 'vitest';
import {
  roleAct,
  cutOffAction,
  getAction,
  healAction,
  writeLunchAct,
  type RoleAct,
  type Lesson,
  type LessonAction,
  type LessonStep,
} from '#features/workshop/lessons/lesson.ts';
import type { LessonParticipant } from '#features/workshop/lessons/participant/participant.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated-lesson.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { playLessonUntil } from './play-lesson.ts';

const slow = { rate: 0.01, offsetMs: 0 } as const;
const slowClock: LessonAction = { device: { clock: slow } };

const step = (one: RoleAct): LessonStep => ({
  title: one.label,
  caption: '',
  acts: [one],
  waits: 'an answer',
  until: ({ isAnswered }) => isAnswered,
  result: ({ L }) => `L got ${L.answer?.value}.`,
});

const lesson: Lesson = {
  ...twoAreLeftLesson,
  steps: [
    { ...step(writeLunchAct('L', 'tea')), cluster: { protocol: 'raft', seats: 3 } },
    step(roleAct('L', 'Slow the clock', slowClock, getAction('lunch', 'lease'), cutOffAction)),
    step(writeLunchAct('A', 'soup')),
    step(roleAct('L', 'Read', getAction('lunch', 'lease'))),
    step(roleAct('L', 'Heal the links', { control: 'healLinks' })),
    step(roleAct('L', 'Heal all', healAction)),
  ],
};

async function afterStep(number: number) {
  const simulation = await SimulatedLesson.open(lesson, 1);
  playLessonUntil(simulation, ({ step, phase }) => step === number && phase === 'result');
  const leader = () => simulation.timeline.last.replicas[0];
  return { simulation, leader, participant: simulation.participants[0] as LessonParticipant };
}

test('[LKS6] a lesson gets a stale read through a slow clock', async () => {
  const { simulation } = await afterStep(3);
  const [, soup, read] = simulation.timeline.simulation.clients.history.slice(-3);
  expect(soup?.result).toMatchObject({ ok: true });
  expect(read).toMatchObject({ served: 'lease', result: { value: 'tea' } });
});

test.each([
  [4, slow],
  [5, { rate: 1, offsetMs: 0 }],
])(
  '[CK3] after step %i the links work, the clock is %j, and nothing deviates',
  async (number, clock) => {
    const { leader, participant } = await afterStep(number);
    expect(leader()).toMatchObject({ faults: [], clock });
    expect(participant.hasDeviated).toBe(false);
  },
);

test('a lesson sets its clock again after a wrong press', async () => {
  const { simulation, leader, participant } = await afterStep(4);
  simulation.timeline.act(simulation.timeline.now + 1, [
    { type: 'clock', machine: 0, clock: { rate: 1, offsetMs: 0 } },
  ]);
  expect(participant.hasDeviated).toBe(true);
  participant.undo();
  expect(leader()).toMatchObject({ faults: [], clock: slow });
});
