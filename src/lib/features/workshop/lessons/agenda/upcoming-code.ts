/** Which code the phones of a room will need for the items of an agenda. */
import { protocolNames } from '#protocols/registry.ts';
import { experiments } from '#runtime/hall/experiment-messages.ts';
import type { RoomConfig } from '#runtime/room/config/room-config.ts';
import { lessonNamed } from '../content/index.ts';
import type { AgendaItem } from './agenda.ts';

type UpcomingCode = RoomConfig['upcomingCode'];

function codeOf(item: AgendaItem): UpcomingCode {
  if (item.type === 'groups') {
    const { protocol } = item.experiment ? experiments[item.experiment] : item;
    return protocolNames.filter((name) => name === protocol);
  }
  const lesson = item.type === 'lesson' && lessonNamed(item.id);
  if (!lesson) return [];
  // The presenter's tab simulates a cluster with a scenario, so no phone runs its protocol.
  const real = lesson.steps.flatMap(({ cluster }) => (cluster && !cluster.scenario ? cluster : []));
  return ['lessons', ...real.map(({ protocol }) => protocol)];
}

/**
 * The parts that `items` need, each once, in the order of their first use.
 * @param audience where the people are between lessons. A member needs the code of lessons for every slide. The hall
 * gets its slides ready to display, so a guest needs that code only for a seat in a lesson.
 */
export function upcomingCodeOf(
  items: readonly AgendaItem[],
  audience: 'members' | 'hall',
): UpcomingCode {
  const forSlides: UpcomingCode = audience === 'members' && items.length > 0 ? ['lessons'] : [];
  return [...new Set([...forSlides, ...items.flatMap(codeOf)])];
}
