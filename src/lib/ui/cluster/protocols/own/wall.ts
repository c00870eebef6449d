/** A cluster of files on a wall: the logs, and above them whose replica has broken which rule. */
import { formatShortList } from '#ui/base/kit/text/names.ts';
import type { WallTableBuilder, WallWarningBuilder } from '#ui/cluster/protocols/wall-table.ts';
import { ruleBreachesOf, describeConflictingReports } from './rule-breaches.ts';

export const buildWallTable: WallTableBuilder = () => null;

/** It also names the further culprits, so that a false report about oneself cannot hide a true one. */
export const buildWallWarning: WallWarningBuilder = (seats) => {
  const [first, ...others] = ruleBreachesOf(seats);
  const conflict = describeConflictingReports(seats);
  if (!first) return conflict && `${conflict} The messages do not show who is wrong.`;
  const names = formatShortList(others.map(({ seat }) => seat.name));
  const whose = others.length > 1 ? `The replicas of ${names}` : `${names}’s replica`;
  const more = names && `${whose} broke a rule too.`;
  return [first.sentence, more, conflict].filter(Boolean).join(' ');
};
