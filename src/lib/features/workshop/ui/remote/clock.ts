/** The lecturer's clock in words. */
import type { Agenda } from '#features/workshop/lessons/agenda.ts';
import { totalMinutes } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';

/** The minute at which item `index` should begin. */
export const plannedStart = (agenda: Agenda, index: number): number =>
  totalMinutes({ ...agenda, items: agenda.items.slice(0, index) });

/**
 * `12 of 45 min, 3 min behind`. The lecturer is on time while the running item has its planned minutes.
 *
 * @param index of the running item; `undefined` outside an agenda
 */
export function clockWords(minutes: number, agenda: Agenda | null, index?: number): string {
  if (!agenda || index === undefined) return `${minutes} min`;
  const ahead = plannedStart(agenda, index) - minutes;
  const behind = minutes - plannedStart(agenda, index + 1);
  const pace = ahead > 0 ? `${ahead} min ahead` : behind > 0 ? `${behind} min behind` : 'on time';
  return `${minutes} of ${totalMinutes(agenda)} min, ${pace}`;
}
