/** Custom questions, custom sentences and scenarios as lessons without a cluster, so that the same runner plays them. */
import { defaultProtocol } from '#protocols/registry.ts';
import type { Agenda, PlayedItem } from './agenda.ts';
import type { Lesson, LessonCluster, LessonStep } from './lesson.ts';
import type { LessonRun } from './messages.ts';
import { verbatim } from './run.ts';

/** Without seats, so it is never started. */
const noCluster: LessonCluster = { protocol: defaultProtocol, seats: 0 };

type ShownStep = Pick<LessonStep, 'title' | 'say' | 'ask' | 'settles'>;

function stepsOf(item: PlayedItem): readonly ShownStep[] {
  switch (item.type) {
    case 'sentence':
      return [{ title: 'Sentence', say: verbatim(item.text) }];
    case 'question': {
      const { right } = item;
      const answers = item.answers.map(verbatim);
      const ask = { given: '', text: verbatim(item.text), answers, right, why: verbatim(item.why) };
      const answer = right === null ? undefined : answers[right];
      const say = answer ? `The right answer: ${answer}` : 'This question has no right answer.';
      return [{ title: 'Question', ask, say, settles: true }];
    }
    case 'scenario':
      return item.stops.map(({ title, text }) => ({ title: verbatim(title), say: verbatim(text) }));
    case 'alone':
      return [{ title: 'Alone', say: 'This does not run in a room. Play it on your own device.' }];
  }
}

/** Its last step is its verdict. */
export function itemLesson(id: string, item: PlayedItem): Lesson {
  const steps = stepsOf(item).map((step): LessonStep => ({
    ...step,
    waits: '',
    until: () => true,
  }));
  const [first, ...rest] = steps as [LessonStep, ...LessonStep[]];
  return {
    id,
    title: verbatim(item.title),
    chapter: 0,
    minutes: 0,
    goal: '',
    assumes: [],
    notes: { belief: '', talk: '' },
    steps: [{ ...first, cluster: noCluster }, ...rest],
    verdict: (rest.at(-1) ?? first).say,
  };
}

/** `run` as guests may know it: a custom question has its right answer and its why only at the end. */
export function withoutAnswer(run: LessonRun): LessonRun {
  if (run.item?.type !== 'question' || run.phase === 'verdict') return run;
  return { ...run, item: { ...run.item, right: null, why: '' } };
}

/** The opposite, for a facilitator who takes over. */
export function withAnswer(run: LessonRun, agenda: Agenda | null): LessonRun {
  const planned = run.place && agenda?.items[run.place.index];
  if (run.item?.type !== 'question' || planned?.type !== 'question') return run;
  if (planned.text !== run.item.text) return run;
  return { ...run, item: { ...run.item, right: planned.right, why: planned.why } };
}
