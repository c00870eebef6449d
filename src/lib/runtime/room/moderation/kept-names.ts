/** A workshop and a record keep the names of people who have left. A facilitator may hide such a name later. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Moderation } from './moderation.ts';
import { removedGuestName } from './name-table.ts';
import { randomNameFor } from './random-names.ts';

/** The name that replaces the one that `id` typed, also if this tab has never met `id`; `undefined` if none does. */
export function replacementNameOf(
  moderation: Pick<Moderation, 'names' | 'rules' | 'isRemoved'>,
  id: MemberId,
): string | undefined {
  const { names, rules } = moderation;
  if (moderation.isRemoved(id)) return removedGuestName;
  if (rules.drawn !== null) return names.get(id) ?? randomNameFor(id, () => false, 0);
  return rules.given.some((one) => one.id === id || one.was === id) ? names.get(id) : undefined;
}
