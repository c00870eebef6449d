/** The sentences of a split room. */
import { expect, test } from 'vitest';
import type { GroupBoard, GroupPicture, GroupPlace } from '#runtime/hall/group-messages.ts';
import { describeGroupBoard, describeGroupPicture } from '#ui/screens/groups/board-text.ts';
import { describeGroupRequest, describeGroupWait } from '#ui/screens/groups/place-text.ts';
import { describeGroupSizes } from '#ui/screens/groups/split-text.ts';

const group: GroupPicture = { number: 3, state: 'commits', seats: [], leader: null, unseated: 0 };
const many = (length: number, state: GroupPicture['state']) =>
  Array.from({ length }, () => ({ ...group, state }));

test.each<[string, Partial<GroupBoard>]>([
  [
    '31 of 40 clusters commit. 6 have lost their quorum. 3 send no news.',
    { groups: [...many(3, 'silent'), ...many(31, 'commits'), ...many(6, 'no quorum')] },
  ],
  [
    '1 of 2 clusters decides. 1 is stalled.',
    { verb: 'decide', groups: [group, ...many(1, 'stalled')] },
  ],
  ['1 of 1 cluster commits. 2 people find all groups full.', { groups: [group], unplaced: 2 }],
  [
    '9 of 12 done.',
    {
      groups: many(12, 'forked'),
      counts: [
        {
          experiment: 'raft-liar',
          clusters: 12,
          withEffect: 12,
          apart: { clusters: 0, broken: 0 },
        },
        { experiment: 'pbft-liar', clusters: 8, withEffect: 0, apart: { clusters: 1, broken: 1 } },
      ],
    },
  ],
  ['Nobody is in a group yet.', {}],
])('the wall says: %s', (sentence, changes) => {
  const board: GroupBoard = {
    protocol: 'Raft',
    verb: 'commit',
    groups: [],
    isGathering: false,
    unplaced: 0,
    counts: [],
    ...changes,
  };
  expect(describeGroupBoard({ board, isCoordinatorHere: true })).toBe(sentence);
});

test('a wall without a board says why', () => {
  expect(describeGroupBoard({ board: null, isCoordinatorHere: true })).toMatch(/^Waiting/);
  expect(describeGroupBoard({ board: null, isCoordinatorHere: false })).toMatch(/does not reach/);
});

test('the sentence of a group has all that its ring shows', () => {
  const seats: GroupPicture['seats'] = [
    { name: 'Ana', condition: 'running', liar: 'lies' },
    { name: 'Ben', condition: 'crashed', liar: 'convicted' },
    { name: null, condition: 'crashed', liar: null },
  ];
  expect(describeGroupPicture({ ...group, seats, leader: 0, unseated: 1 }, 'commit')).toBe(
    'Group 3 commits. Ana leads. Ben and Bot 1 have crashed. Ana is lying. Ben is convicted. 1 person waits for a seat.',
  );
});

test.each([
  [200, 'raft', '200 people make 40 groups of 5.'],
  [14, 'pbft', '14 people make 4 groups of 3 or 4. Bots fill each group up to 4 replicas.'],
  [
    500,
    'raft',
    '448 people make 64 groups of 7. There are at most 64 groups, so they grow, up to 7 people. The 52 who came last must wait for a free place.',
  ],
] as const)('the sizes for %i people under %s', (people, protocol, sentence) => {
  expect(describeGroupSizes(people, protocol)).toBe(sentence);
});

test('a phone says what it waits for', () => {
  const state = { place: null, waitsFor: 'place', isCoordinatorHere: true } as const;
  const placed = { ...state, place: { number: 3 } as GroupPlace };
  expect(describeGroupWait(state, 'loading')).toMatch(/^All groups are full/);
  expect(describeGroupWait({ ...state, waitsFor: null }, 'loaded')).toMatch(/^Waiting/);
  expect(describeGroupWait({ ...state, isCoordinatorHere: false }, 'loaded')).toMatch(/not reach/);
  expect(describeGroupWait(placed, 'loading')).toMatch(/loads the code/);
  expect(describeGroupWait(placed, 'loaded')).toMatch(/connects/);
});

test.each([
  ['full', 'Group 5 is full: it has 7 people.'],
  ['too many moves', 'You have changed groups 3 times, so you stay in this one.'],
  [null, 'Asking for group 5…'],
] as const)('a request with the refusal %s', (refusal, sentence) => {
  expect(describeGroupRequest({ request: { number: 5, refusal }, isCoordinatorHere: true })).toBe(
    sentence,
  );
});
