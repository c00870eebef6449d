/** The questions of a handout. */
import type { AgendaItem } from '#features/workshop/lessons/agenda/agenda.ts';
import { experimentLessons } from '#features/workshop/lessons/agenda/experiments.ts';
import { lessonOfItem } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';

export interface HandoutQuestion {
  readonly text: string;
  /** The possible answers. Empty if the question asks to pick a person. */
  readonly answers: readonly string[];
  readonly right: number | null;
  readonly why: string;
}

/** Replaces each role, such as `{L}`, with its letter: on a handout, the roles have no players. */
export const withRoleLetters = (text: string): string => text.replace(/\{([A-Z])\}/g, '$1');

/** The questions to print for `item`. Students get only a lesson's first one, since later ones may reveal its answer. */
export function handoutQuestions(
  item: AgendaItem,
  hasAnswers: boolean,
): readonly HandoutQuestion[] {
  const experiment =
    item.type === 'groups' && item.experiment && experimentLessons[item.experiment];
  const steps = experiment ? [experiment] : (lessonOfItem(item)?.steps ?? []);
  const asked = steps.flatMap(({ ask }): HandoutQuestion | [] => {
    if (!ask) return [];
    const choices = 'answers' in ask ? ask : { answers: [], right: null };
    const text = withRoleLetters(`${ask.given} ${ask.text}`);
    return {
      text,
      answers: choices.answers.map(withRoleLetters),
      right: choices.right,
      why: withRoleLetters(ask.why),
    };
  });
  const all = item.type === 'question' ? [item] : asked;
  return hasAnswers
    ? all
    : all.slice(0, 1).map(({ text, answers }) => ({ text, answers, right: null, why: '' }));
}
