/** Converts questions, sentences and other agenda items to lessons without a cluster, so one runner plays them all. */
import { defaultProtocol } from '#protocols/registry.ts';
import type { Agenda, SlideItem } from './agenda.ts';
import { experimentLessons } from './experiments.ts';
import type { Lesson, LessonCluster, LessonStep } from '../lesson.ts';
import type { LessonRun } from '../messages.ts';
import { escapeMentions } from '../lesson-run.ts';

/** A placeholder cluster. It has no seats, so it is never started. */
const noCluster: LessonCluster = { protocol: defaultProtocol, seats: 0 };

type ShownStep = Pick<LessonStep, 'title' | 'ask' | 'settles'> & { readonly caption: string };

function stepsOf(item: SlideItem): readonly ShownStep[] {
  switch (item.type) {
    case 'sentence':
      return [{ title: 'Sentence', caption: escapeMentions(item.text) }];
    case 'question': {
      const { right } = item;
      const answers = item.answers.map(escapeMentions);
      const ask = {
        given: '',
        text: escapeMentions(item.text),
        answers,
        right,
        why: escapeMentions(item.why),
      };
      const answer = right === null ? undefined : answers[right];
      const caption = answer ? `The right answer: ${answer}` : 'This question has no right answer.';
      return [{ title: 'Question', ask, caption, settles: true }];
    }
    case 'scenario':
      return item.stops.map(({ title, text }) => ({
        title: escapeMentions(title),
        caption: escapeMentions(text),
      }));
    case 'groups': {
      const lesson = item.experiment && experimentLessons[item.experiment];
      if (!lesson) return [{ title: 'Groups', caption: escapeMentions(item.instruction.trim()) }];
      const { ask, slides } = lesson;
      return [
        ...slides.map(({ title, caption }, i) => ({ title, caption, ...(i === 0 && { ask }) })),
        { title: 'Answer', caption: `The right answer: ${ask.answers[ask.right]}`, settles: true },
      ];
    }
    case 'alone':
      return [
        { title: 'Alone', caption: 'This does not run in a room. Play it on your own device.' },
      ];
  }
}

/** Builds a lesson that shows `item`. The caption of its last step is also its verdict. */
export function lessonFromItem(id: string, item: SlideItem): Lesson {
  const steps = stepsOf(item).map((step): LessonStep => ({
    ...step,
    waits: '',
    until: () => true,
  }));
  const [first, ...rest] = steps as [LessonStep, ...LessonStep[]];
  return {
    id,
    title: escapeMentions(item.title),
    subject: '',
    chapter: 0,
    minutes: 0,
    goal: '',
    assumes: [],
    notes: { belief: '', talk: '' },
    steps: [{ ...first, cluster: noCluster }, ...rest],
    verdict: steps.at(-1)?.caption ?? '',
  };
}

/** Hides the right answer and the explanation of a custom question from guests, until the verdict. */
export function withoutRightAnswer(run: LessonRun): LessonRun {
  if (run.item?.type !== 'question' || run.phase === 'verdict') return run;
  return { ...run, item: { ...run.item, right: null, why: '' } };
}

/** Restores the right answer and the explanation from the agenda, for a facilitator who takes over. */
export function withRightAnswer(run: LessonRun, agenda: Agenda | null): LessonRun {
  const planned = run.place && agenda?.items[run.place.index];
  if (run.item?.type !== 'question' || planned?.type !== 'question') return run;
  if (planned.text !== run.item.text) return run;
  return { ...run, item: { ...run.item, right: planned.right, why: planned.why } };
}
