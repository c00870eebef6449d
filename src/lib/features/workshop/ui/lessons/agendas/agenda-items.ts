/** What the items of an agenda mean: their titles and minutes, and how a room plays them. */
import { protocolNamed, protocolNames, type ProtocolName } from '#protocols/registry.ts';
import {
  agendaItemProblem,
  itemForOnePerson,
  sharesLessonWithNext,
  type Agenda,
  type AgendaItem,
  type SlideItem,
} from '#features/workshop/lessons/agenda/agenda.ts';
import { builtInAgendas, lessonNamed } from '#features/workshop/lessons/content/index.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import type { LessonRun } from '#features/workshop/lessons/messages.ts';
import { experiments, isLieExperiment } from '#runtime/hall/experiment-messages.ts';
import { experimentTexts } from '#ui/screens/groups/experiments/experiment-text.ts';
import type { GroupPlan } from '#runtime/room/config/facilitator.ts';

const usualMinutes = { lesson: 0, scenario: 4, question: 2, sentence: 1, groups: 8 } as const;

export const lessonOfItem = (item: AgendaItem): Lesson | undefined =>
  item.type === 'lesson' ? lessonNamed(item.id) : undefined;

/** The item's protocol; `undefined` if it names none, or one that this version does not have. */
export const protocolOfItem = (item: AgendaItem | SlideItem): ProtocolName | undefined =>
  protocolNames.find((name) => 'protocol' in item && name === item.protocol);

/** What the groups do at `item`; `null` if it is no groups item, or if its protocol is unknown. */
export function groupPlanOf(item: AgendaItem | undefined): GroupPlan | null {
  if (item?.type !== 'groups') return null;
  const { instruction, experiment } = item;
  if (experiment) return { protocol: experiments[experiment].protocol, instruction, experiment };
  const protocol = protocolOfItem(item);
  return protocol ? { protocol, instruction } : null;
}

/** What the groups do at `item`, if they can go there from another groups item at once. A prediction needs all people back. */
export function directGroupPlanOf(item: AgendaItem | undefined): GroupPlan | null {
  const plan = groupPlanOf(item);
  return isLieExperiment(plan?.experiment) ? null : plan;
}

export const agendaTitle = ({ title }: Agenda): string => title.trim() || 'Agenda without a title';

/** The title of a lecturer's own agenda; empty for a built-in one, whose title only gives its length. */
export function customTitleOf(agenda: Agenda | null): string {
  const isBuiltIn = [...builtInAgendas.values()].some(({ title }) => title === agenda?.title);
  return isBuiltIn ? '' : (agenda?.title.trim() ?? '');
}

export function itemTitleOf(item: AgendaItem): string {
  if (item.type === 'lesson') return lessonOfItem(item)?.title ?? item.id;
  if (item.type === 'groups') {
    if (item.experiment) return experimentTexts[item.experiment].title;
    const protocol = protocolOfItem(item);
    return `${protocol ? protocolNamed(protocol).title : item.protocol} in groups`;
  }
  return item.type === 'scenario' ? item.title : item.text.trim() || `New ${item.type}`;
}

/** An item's title for a wall. It hides the text of a custom question or sentence, which nobody should read early. */
export const publicItemTitleOf = (item: AgendaItem): string =>
  'text' in item ? `Your ${item.type}` : itemTitleOf(item);

export const itemMinutesOf = (item: AgendaItem): number =>
  item.minutes ?? lessonOfItem(item)?.minutes ?? usualMinutes[item.type];

export const agendaMinutes = ({ items }: Agenda): number =>
  items.reduce((sum, item) => sum + itemMinutesOf(item), 0);

/**
 * An error message if this version lacks the lesson, the scenario or the protocol of `item`; else empty.
 * @throws if the code of the scenario does not load
 */
export async function unknownItemProblem(item: AgendaItem): Promise<string> {
  if (item.type === 'lesson')
    return lessonOfItem(item) ? '' : `This version of Synod has no lesson “${item.id}”.`;
  if (item.type === 'groups')
    return protocolOfItem(item) ? '' : `This version of Synod has no protocol “${item.protocol}”.`;
  if (item.type !== 'scenario') return '';
  const { scenarioExists } = await import('../scenario/scenario-stops.ts');
  return (await scenarioExists(item.protocol, item.name))
    ? ''
    : `This version of Synod has no scenario “${item.name}”.`;
}

/** Why the agenda is not finished, as a sentence; empty if it is. */
export function agendaProblem({ items }: Agenda): string {
  const problems = items.map(agendaItemProblem);
  const index = problems.findIndex(Boolean);
  if (items.length === 0) return 'The agenda has no items yet.';
  return index < 0 ? '' : `Item ${index + 1}: ${problems[index]}`;
}

/** What to start: an item of an agenda, from 0, or the id of a single lesson. */
export type LessonChoice =
  | { readonly agenda: Agenda; readonly index: number }
  | { readonly lesson: string };

export const chosenItemOf = (choice: LessonChoice): AgendaItem | undefined =>
  'agenda' in choice ? choice.agenda.items[choice.index] : undefined;

/** The same choice in a room without guests. A lesson that replaces several items takes the place of the last one. */
export function choiceForOnePerson(choice: LessonChoice): LessonChoice {
  if (!('agenda' in choice)) return choice;
  const { agenda, index } = choice;
  return sharesLessonWithNext(agenda, index)
    ? choiceForOnePerson({ agenda, index: index + 1 })
    : { agenda: { ...agenda, items: agenda.items.map(itemForOnePerson) }, index };
}

/**
 * Resolves `choice` to the lesson or slide that a room plays, and its position in the agenda, if any.
 * @throws Error with a message for the lecturer, if the item is unfinished
 */
export async function resolveLessonChoice(
  choice: LessonChoice,
): Promise<{ readonly content: Lesson | SlideItem; readonly within: Pick<LessonRun, 'place'> }> {
  if ('lesson' in choice)
    return { content: await resolveItem({ type: 'lesson', id: choice.lesson }, ''), within: {} };
  const { agenda, index } = choice;
  const item = agenda.items[index];
  if (!item) throw new Error(`The agenda has no item ${index + 1}.`);
  const place = { index, count: agenda.items.length };
  return { content: await resolveItem(item, agenda.title), within: { place } };
}

/**
 * Converts an agenda item to the lesson or slide that a room plays.
 * @param title the title of the item's agenda
 */
async function resolveItem(item: AgendaItem, title: string): Promise<Lesson | SlideItem> {
  if (agendaItemProblem(item) !== '') throw new Error(agendaItemProblem(item));
  const unknown = await unknownItemProblem(item);
  // An unknown item becomes a notice, so that it does not stop the workshop.
  if (unknown !== '') return { type: 'sentence', title: 'A missing item', text: unknown };
  switch (item.type) {
    case 'lesson':
      return lessonOfItem(item) as Lesson;
    case 'scenario':
      return (await import('../scenario/scenario-stops.ts')).scenarioSlideItem(
        item.protocol,
        item.name,
      );
    case 'question': {
      const { type, text, answers, right, why } = item;
      return { type, title: title.trim() || 'A question', text, answers, right, why };
    }
    case 'groups': {
      const { type, protocol, instruction, experiment } = item;
      const plan = { protocol, instruction, ...(experiment && { experiment }) };
      return { type, title: itemTitleOf(item), ...plan };
    }
    case 'sentence':
      return { type: 'sentence', title: title.trim() || 'From the lecturer', text: item.text };
  }
}
