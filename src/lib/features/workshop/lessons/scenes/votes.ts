/** Finds the votes that a replica has received, by the receiver's own report. */
import type { ObservedCluster, ReportedReplica } from '../lesson.ts';
import { lessonRoles } from '../messages.ts';
import { formatLogEntry } from './step-picture.ts';

export interface ReceivedVote {
  readonly sender: ReportedReplica;
  readonly round: number;
  /** The value, formatted for display: `pizza`. Empty in a vote for nil. */
  readonly value: string;
}

/** The votes that a replica holds for its first log slot, including its own. Empty for a liar, whose report is ignored. */
export function votesHeldBy(
  observed: ObservedCluster,
  { heldVotes, voters, isLying }: ReportedReplica,
): readonly ReceivedVote[] {
  if (isLying) return [];
  const players = lessonRoles.map((role) => observed[role]).filter(({ name }) => name !== '');
  return heldVotes.flatMap(({ round, value, from }) => {
    const names = from.map((place) => observed.names(voters.slice(place, place + 1)));
    return players
      .filter(({ name }) => names.includes(name))
      .map((sender) => ({ sender, round, value: formatLogEntry(value) }));
  });
}
