/** How many seats a cluster gets, and what is said about them. */
import { expect, test } from 'vitest';
import { protocolNamed, roomProtocolNames } from '#protocols/registry.ts';
import { rosterProblem } from '#runtime/membership/genesis.ts';
import { describeTolerance, startLabel } from '#ui/panels/epoch/epoch-text.ts';
import { planSeats, type SeatRequest } from '#ui/panels/epoch/seat-plan.ts';
import { testMemberId } from '../../cluster/model/fixtures.ts';

const ids = (count: number, from = 0) =>
  Array.from({ length: count }, (_, i) => testMemberId(from + i));

const planFor = (request: Partial<SeatRequest>) =>
  planSeats({
    protocol: 'raft',
    switches: [],
    wanted: null,
    people: ids(1),
    bots: [],
    inHall: [],
    ...request,
  });

test.each<[string, Partial<SeatRequest>, object]>([
  ['Raft alone has three', {}, { size: 3, sizeMin: 1, missingBots: 2 }],
  ['fewer are possible', { wanted: 1 }, { size: 1, missingBots: 0 }],
  ['but not fewer than PBFT needs', { protocol: 'pbft', wanted: 1 }, { size: 4, missingBots: 3 }],
  ['nor fewer than there are people', { people: ids(5), wanted: 3 }, { size: 5, sizeMin: 5 }],
  ['a guest takes a free seat', { people: ids(2), wanted: 5 }, { size: 5, missingBots: 3 }],
  ['a bot that runs takes one too', { bots: ids(1, 1) }, { size: 3, missingBots: 1 }],
  ['a room has at most 15 bots', { wanted: 31 }, { size: 16, sizeMax: 16, missingBots: 15 }],
  ['people come before bots', { people: ids(40), bots: ids(1, 40) }, { size: 31, bots: [] }],
  ['a hall fills five', { inHall: ids(9, 1) }, { size: 5, fromHall: ids(4, 1), missingBots: 0 }],
  ['or as many as are wanted', { inHall: ids(9, 1), wanted: 7 }, { fromHall: ids(6, 1) }],
  ['bots help a small hall', { inHall: ids(1, 1) }, { size: 3, missingBots: 1 }],
])('%s', (_title, request, expected) => {
  expect(planFor(request)).toMatchObject(expected);
});

test.each(roomProtocolNames)('%s can always start, with any one switch', (protocol) => {
  const choices = [[], ...protocolNamed(protocol).switches.map(({ name }) => [name])];
  const wrong = choices.flatMap((switches) =>
    [0, 1, 4, 40].flatMap((people) =>
      [null, 1, 31].flatMap((wanted) => {
        const { size } = planFor({ protocol, switches, wanted, people: ids(people) });
        const text = describeTolerance(protocol, size, switches);
        const isSentence = /^(\d+|None) of \d+ (must|may) [^=]+\.$/.test(text);
        return rosterProblem(protocol, size, switches) ?? (isSentence ? [] : text);
      }),
    ),
  );
  expect(wrong).toEqual([]);
});

test('the words above and on the button', () => {
  expect(describeTolerance('pbft', 4, [])).toBe('3 of 4 must agree: 1 may fail or lie.');
  expect(describeTolerance('raft', 2, [])).toBe('2 of 2 must agree: none may be down or cut off.');
  expect([0, 1, 2].map((bots) => startLabel('pbft', bots))).toEqual([
    'Start PBFT',
    'Start PBFT with 1 bot',
    'Start PBFT with 2 bots',
  ]);
});
