/** Who is linked with whom in the lobby. */
import type { LobbyMember } from '#ui/cluster/model/members.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';

/** Two members of the lobby. `linked`: both, one or none of them report the link. */
export interface MemberPair {
  readonly a: LobbyMember;
  readonly b: LobbyMember;
  readonly linked: 'both' | 'one' | 'none';
}

export function memberPairs(members: readonly LobbyMember[]): readonly MemberPair[] {
  return members.flatMap((a, i) =>
    members.slice(i + 1).map((b): MemberPair => {
      const reports = Number(a.linkedWith.includes(b.id)) + Number(b.linkedWith.includes(a.id));
      return { a, b, linked: reports === 2 ? 'both' : reports === 1 ? 'one' : 'none' };
    }),
  );
}

/** Who is connected to whom, in one sentence. */
export function describeMemberPairs(pairs: readonly MemberPair[]): string {
  if (pairs.length === 0) return 'Nobody else is here yet.';
  const missing = pairs.filter((pair) => pair.linked !== 'both');
  if (missing.length === 0) return 'Everybody is connected with everybody.';
  const phrases = missing.map((pair) => `${pair.a.name} – ${pair.b.name}`);
  return `Not connected yet: ${formatShortList(phrases)}.`;
}

/** Says who is not reached, in a room too large to link every pair. */
export function describeReachability(members: readonly LobbyMember[]): string {
  const alone = members.filter(({ linkedWith }) => linkedWith.length === 0);
  if (alone.length > 0)
    return `Not reached yet: ${formatShortList(alone.map(({ name }) => name))}.`;
  return (
    'Everybody is reached. There are too many people to link every pair. ' +
    'Those with a seat will be linked, and the others get their news through relays.'
  );
}
