/** The clock as an act of a lesson (CK1). */
import { expect, test } from 'vitest';
import {
  act,
  cutOff,
  get,
  heal,
  order,
  type Act,
  type Lesson,
  type LessonAction,
  type LessonStep,
} from '#features/workshop/lessons/lesson.ts';
import type { Participant } from '#features/workshop/lessons/participant.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated.ts';
import { twoAreLeft } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { playTo } from './play.ts';

const slow = { rate: 0.01, offsetMs: 0 } as const;
const slowClock: LessonAction = { device: { clock: slow } };

const step = (one: Act): LessonStep => ({
  title: one.label,
  say: '',
  acts: [one],
  look: 'logs',
  waits: 'an answer',
  until: ({ isAnswered }) => isAnswered,
  result: ({ L }) => `L got ${L.answer?.value}.`,
});

const lesson: Lesson = {
  ...twoAreLeft,
  steps: [
    { ...step(order('L', 'tea')), cluster: { protocol: 'raft', seats: 3 } },
    step(act('L', 'Slow the clock', slowClock, get('lunch', 'lease'), cutOff)),
    step(order('A', 'soup')),
    step(act('L', 'Read', get('lunch', 'lease'))),
    step(act('L', 'Heal the links', { pull: 'healLinks' })),
    step(act('L', 'Heal all', heal)),
  ],
};

async function afterStep(number: number) {
  const played = await SimulatedLesson.open(lesson, 1);
  playTo(played, ({ step, phase }) => step === number && phase === 'result');
  const leader = () => played.timeline.last.replicas[0];
  return { played, leader, participant: played.participants[0] as Participant };
}

test('[LKS6] a lesson gets a stale read through a slow clock', async () => {
  const { played } = await afterStep(3);
  const [, soup, read] = played.timeline.simulation.clients.history.slice(-3);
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
  const { played, leader, participant } = await afterStep(4);
  played.timeline.act(played.timeline.now + 1, [
    { type: 'clock', machine: 0, clock: { rate: 1, offsetMs: 0 } },
  ]);
  expect(participant.hasDeviated).toBe(true);
  participant.undo();
  expect(leader()).toMatchObject({ faults: [], clock: slow });
});
