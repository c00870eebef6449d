/** Formats the elapsed time for the lecturer, compared with the agenda's plan. */
import type { Agenda } from '#features/workshop/lessons/agenda/agenda.ts';
import { agendaMinutes } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';

/** The minute at which item `index` should begin. */
export const plannedStartMinute = (agenda: Agenda, index: number): number =>
  agendaMinutes({ ...agenda, items: agenda.items.slice(0, index) });

/**
 * Formats the elapsed time, such as `12 of 45 min, 3 min behind`. The lecturer is on time between the planned start and
 * end of the running item.
 * @param index the index of the running item; `undefined` outside an agenda
 */
export function formatAgendaClock(minutes: number, agenda: Agenda | null, index?: number): string {
  if (!agenda || index === undefined) return `${minutes} min`;
  const ahead = plannedStartMinute(agenda, index) - minutes;
  const behind = minutes - plannedStartMinute(agenda, index + 1);
  const offset = ahead > 0 ? `${ahead} min ahead` : behind > 0 ? `${behind} min behind` : 'on time';
  return `${minutes} of ${agendaMinutes(agenda)} min, ${offset}`;
}
