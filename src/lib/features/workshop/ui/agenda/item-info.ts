/** What a lecturer needs to know of a lesson, a scenario or a part in groups to choose it. */
import { protocolNamed } from '#protocols/registry.ts';
import type { AgendaItem } from '#features/workshop/lessons/agenda/agenda.ts';
import { lessonNamed, lessons } from '#features/workshop/lessons/content/index.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { lessonProtocolsOf } from '#features/workshop/lessons/lesson-run.ts';
import { shortPathLessons } from '#features/workshop/ui/learn/course.ts';
import {
  lessonOfItem,
  protocolOfItem,
} from '#features/workshop/ui/lessons/agendas/agenda-items.ts';

export interface AgendaItemInfo {
  /** Empty unless it is a lesson. */
  readonly subject: string;
  readonly goal: string;
  /** Their titles, with commas. */
  readonly protocols: string;
  readonly assumes: readonly Lesson[];
  /** Whether a room can only ask people to play it on their own devices. */
  readonly isAloneOnly: boolean;
}

export const agendaItemTypeLabels = {
  lesson: 'Lesson',
  scenario: 'Scenario',
  question: 'Question',
  sentence: 'Sentence',
  groups: 'Groups',
} as const;

/** `null` for a custom text, and for what this version does not have. */
export function agendaItemInfo(item: AgendaItem): AgendaItemInfo | null {
  const lesson = lessonOfItem(item);
  if (lesson) {
    return {
      subject: lesson.subject,
      goal: lesson.goal,
      protocols: lessonProtocolsOf(lesson)
        .map((name) => protocolNamed(name).title)
        .join(', '),
      assumes: lesson.assumes.flatMap((id) => lessonNamed(id) ?? []),
      isAloneOnly: false,
    };
  }
  const protocol = protocolOfItem(item);
  if (!protocol) return null;
  const { title } = protocolNamed(protocol);
  // Such an item does not explain its protocol. The first lesson with that protocol does.
  const first = [...shortPathLessons, ...lessons].find((one) =>
    lessonProtocolsOf(one).includes(protocol),
  );
  return {
    subject: '',
    goal:
      item.type === 'groups'
        ? `Run a replica in a small cluster of ${title}, and cause its faults yourself.`
        : `Watch this case in a simulated cluster of ${title}, and say why it ends as it does.`,
    protocols: title,
    assumes: first ? [first] : [],
    isAloneOnly: false,
  };
}

/** A sentence if the item at `index` comes before a lesson that it assumes, or if that is missing; else empty. */
export function prerequisiteWarning(items: readonly AgendaItem[], index: number): string {
  const item = items[index];
  const assumes = (item && agendaItemInfo(item)?.assumes) ?? [];
  const warnings = assumes.flatMap((lesson) => {
    const place = items.findIndex((one) => lessonOfItem(one) === lesson);
    if (place >= 0 && place < index) return [];
    return `It assumes “${lesson.title}”, which ${place < 0 ? 'is not in this agenda' : 'comes later'}.`;
  });
  return warnings.join(' ');
}
