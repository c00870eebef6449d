import { describe, expect, it } from 'vitest';
import {
  memberPairs,
  describeMemberPairs,
  describeReachability,
} from '#ui/screens/lobby/member-pairs.ts';
import type { LobbyMember } from '#ui/cluster/model/members.ts';
import { testMemberId } from '../../cluster/model/fixtures.ts';

const nameOf = (id: string) => ['Ana', 'Ben', 'Cleo'][parseInt(id, 16)] ?? '?';

describe('the lobby', () => {
  const member = (n: number, linked: number[]): LobbyMember => ({
    id: testMemberId(n),
    name: nameOf(testMemberId(n)),
    mine: n === 0,
    facilitator: n === 0,
    bot: '',
    wantsSeat: true,
    hasLinked: true,
    linkedWith: linked.map(testMemberId),
    link: null,
    device: null,
  });

  it('believes a link only when both ends report it', () => {
    const pairs = memberPairs([member(0, [1, 2]), member(1, [0]), member(2, [])]);
    expect(pairs.map((pair) => pair.linked)).toEqual(['both', 'one', 'none']);
    expect(describeMemberPairs(pairs)).toBe('Not connected yet: Ana – Cleo and Ben – Cleo.');
  });

  it('says who is not reached in a room too large for all links', () => {
    const ana = member(0, [1]);
    const ben = member(1, [0]);
    const cleo = member(2, []);
    expect(describeReachability([ana, ben, cleo])).toBe('Not reached yet: Cleo.');
    expect(describeReachability([ana, ben])).toContain('Everybody is reached.');
  });

  it('says when all is well, and when nobody is there', () => {
    const pairs = memberPairs([member(0, [1]), member(1, [0])]);
    expect(describeMemberPairs(pairs)).toBe('Everybody is connected with everybody.');
    expect(describeMemberPairs(memberPairs([member(0, [])]))).toBe('Nobody else is here yet.');
  });
});
