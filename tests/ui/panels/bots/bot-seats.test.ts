/** Which bot gives up its seat, and how many bots a room needs. */
import { describe, expect, test } from 'vitest';
import { seatsForOneFault } from '#protocols/registry.ts';
import {
  botToReplace,
  seatTransferRequest,
  seatOrder,
  defaultNonVoters,
} from '#ui/panels/bots/bot-seats.ts';
import type { LobbyMember } from '#ui/cluster/model/members.ts';
import { membersWithOwnDevice } from '#ui/screens/lobby/link-quality.ts';
import { testMemberId, seatFixture, summaryFixture } from '../../cluster/model/fixtures.ts';

const bot = 'a bot in Ana’s tab';
const leading = { summary: summaryFixture({ role: 'leader' }) };

function member(n: number, over: Partial<LobbyMember> = {}): LobbyMember {
  return {
    id: testMemberId(n),
    name: `Member ${n}`,
    mine: n === 0,
    facilitator: n === 0,
    bot: '',
    wantsSeat: true,
    hasLinked: true,
    linkedWith: [],
    link: null,
    device: null,
    ...over,
  };
}

test('seats are filled up to the smallest room that tolerates a fault', () => {
  expect(['raft', 'pbft', 'hotstuff'].map((name) => seatsForOneFault(name as 'raft'))).toEqual([
    3, 4, 4,
  ]);
});

test('a person gets the commander’s seat, and other protocols keep their order', () => {
  const seats = [0, 1, 2].map(testMemberId);
  const bots = [member(0), member(1)];
  expect(seatOrder('generals', seats, bots)).toEqual([2, 0, 1].map(testMemberId));
  expect(seatOrder('generals', seats, [...bots, member(2)])).toEqual(seats);
  for (const other of ['benor', 'pbft'] as const)
    expect(seatOrder(other, seats, bots)).toEqual(seats);
});

describe('the bot that gives up its seat', () => {
  test('is one that does not lead', () => {
    const seats = [seatFixture(0), seatFixture(1, { bot }), seatFixture(2, { bot, ...leading })];
    expect(botToReplace(seats)?.id).toBe(testMemberId(1));
  });

  test('is the leader if there is no other bot, and never a person', () => {
    expect(botToReplace([seatFixture(0), seatFixture(1, { bot, ...leading })])?.id).toBe(
      testMemberId(1),
    );
    expect(botToReplace([seatFixture(0), seatFixture(1)])).toBeNull();
  });

  test('gives it up in one change, so that the number of voters never drops', () => {
    const membership = { voters: [0, 1, 2].map(testMemberId), learners: [testMemberId(3)] };
    expect(
      seatTransferRequest(membership, { person: testMemberId(3), bot: testMemberId(1) }),
    ).toEqual({
      type: 'changeMembership',
      voters: [0, 3, 2].map(testMemberId),
      learners: [],
    });
  });
});

describe('the next epoch', () => {
  const votes = (id: string) => [0, 1, 2].map(testMemberId).includes(id as never);

  test('has a newcomer in place of a bot, and no screens', () => {
    const members = [0, 1, 2, 3, 4].map((n) =>
      member(n, { bot: n === 1 || n === 2 ? bot : '', wantsSeat: n !== 4 }),
    );
    expect(defaultNonVoters(members, votes)).toEqual([testMemberId(4), testMemberId(2)]);
  });

  test('gives the seat of a new wall to a newcomer, and then keeps its bots', () => {
    const members = [0, 1, 2, 3].map((n) =>
      member(n, { bot: n === 1 || n === 2 ? bot : '', wantsSeat: n !== 0 }),
    );
    expect(defaultNonVoters(members, votes)).toEqual([testMemberId(0)]);
  });

  test('keeps all bots if nobody came, and adds new bots', () => {
    const members = [0, 1, 2, 3].map((n) => member(n, { bot: n > 0 ? bot : '' }));
    expect(defaultNonVoters(members, votes)).toEqual([]);
  });
});

test('the network table lists devices: a screen whose bots vote counts as a voter', () => {
  const members = [member(0, { wantsSeat: false }), member(1), member(2, { bot })];
  expect(membersWithOwnDevice(members).map(({ id, wantsSeat }) => [id, wantsSeat])).toEqual([
    [testMemberId(0), true],
    [testMemberId(1), true],
  ]);
});
