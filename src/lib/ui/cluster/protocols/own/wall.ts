/** A cluster of files on a wall: the logs, and above them whose replica has broken which rule. */
import { shortList } from '#ui/base/kit/words/names.ts';
import type { WallTableOf, WallWarningOf } from '#ui/cluster/protocols/wall-table.ts';
import { breachesOf, conflictOf } from './breaches.ts';

export const wallTable: WallTableOf = () => null;

/** It also names the further culprits, so that a false report about oneself cannot hide a true one. */
export const wallWarning: WallWarningOf = (seats) => {
  const [first, ...others] = breachesOf(seats);
  const conflict = conflictOf(seats);
  if (!first) return conflict && `${conflict} The messages do not show who is wrong.`;
  const names = shortList(others.map(({ seat }) => seat.name));
  const whose = others.length > 1 ? `The replicas of ${names}` : `${names}’s replica`;
  const more = names && `${whose} broke a rule too.`;
  return [first.sentence, more, conflict].filter(Boolean).join(' ');
};
