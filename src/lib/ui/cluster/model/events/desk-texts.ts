/** Words for what people do at their message desks. */
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { CountedDeed } from '#runtime/reports/desk-deeds.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';

const verbs: Readonly<Record<CountedDeed['act'], string>> = {
  hold: 'holds',
  deliver: 'delivers',
  drop: 'drops',
  repeat: 'repeats',
  edit: 'sends an edited',
};

/** Completes "Ana …": `drops COMMIT from Ben (3 messages)`. */
export function describeDeed(
  { act, direction, name: kind, peers, count }: CountedDeed,
  name: (id: ReplicaId) => string,
): string {
  const way = direction === 'in' ? 'from' : 'to';
  const whom = peers.length > 0 ? ` ${way} ${formatShortList(peers.map(name))}` : '';
  return `${verbs[act]} ${kind}${whom}${count > 1 ? ` (${count} messages)` : ''}`;
}

/** `Ana has stopped the clocks`, without a full stop. */
export const describeClockStop = (names: readonly string[]): string =>
  `${joinNames(names)} ${names.length === 1 ? 'has' : 'have'} stopped the clocks`;
