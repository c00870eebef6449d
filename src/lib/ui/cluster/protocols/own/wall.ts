/** The wall for a cluster of students' files: the usual logs, with a warning about broken rules above them. */
import { formatShortList } from '#ui/base/kit/text/names.ts';
import type { WallTableBuilder, WallWarningBuilder } from '#ui/cluster/protocols/wall-table.ts';
import { ruleBreachesOf, describeConflictingReports } from './rule-breaches.ts';

export const buildWallTable: WallTableBuilder = () => null;

/** Describes one broken rule and names the other offenders, so that a false report cannot hide a true one. */
export const buildWallWarning: WallWarningBuilder = (seats) => {
  const [first, ...others] = ruleBreachesOf(seats);
  const conflict = describeConflictingReports(seats);
  if (!first) return conflict && `${conflict} The messages do not show who is wrong.`;
  const names = formatShortList(others.map(({ seat }) => seat.name));
  const whose = others.length > 1 ? `The replicas of ${names}` : `${names}’s replica`;
  const more = names && `${whose} broke a rule too.`;
  return [first.sentence, more, conflict].filter(Boolean).join(' ');
};
