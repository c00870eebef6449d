/** What the ring says about its sides and its replicas. */
import { describe, expect, test } from 'vitest';
import { protocolNames } from '#protocols/registry.ts';
import type { PartitionSides } from '#runtime/membership/partition.ts';
import { movedAcross, suggestedPartition } from '#ui/cluster/model/partition.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
import {
  fittingNameOf,
  fittingWordsOf,
  replicaLookOf,
  statusWordsOf,
} from '#ui/cluster/stage/ring/seat-look.ts';
import {
  cutOffIdsOf,
  linkToggleOf,
  moveForecastOf,
  ringSidesOf,
  sideHeadingsOf,
} from '#ui/cluster/stage/ring/sides.ts';
import { present } from '../../../setup/present.ts';
import { linkFaultFixture, seatFixture, summaryFixture, testMemberId } from '../model/fixtures.ts';

type Changes = Readonly<Record<number, Partial<SeatView>>>;
const seatsOf = (length: number, changes: Changes = {}) =>
  Array.from({ length }, (_, i) => seatFixture(i, changes[i]));
const sidesOf = (first: number[], second: number[]): PartitionSides => [
  first.map(testMemberId),
  second.map(testMemberId),
];
const cutTo = (...peers: number[]) => ({
  faults: peers.map((peer) => linkFaultFixture(peer, { cut: 'both' })),
});
const leading = { summary: summaryFixture({ role: 'leader' }) };
const crashed = { condition: 'crashed' } as const;
const stopped = summaryFixture({ role: 'stopped', assumptionBroken: 'x' });
const mute = [2, 3].map((peer) => linkFaultFixture(peer, { cut: 'out' }));
const twoAndThree = sidesOf([0, 1], [2, 3, 4]);

describe('Partition', () => {
  test('puts the leader into the largest minority that leaves the others a quorum', () => {
    expect(suggestedPartition(seatsOf(5, { 3: leading }), 3)).toEqual(sidesOf([0, 3], [1, 2, 4]));
    expect(suggestedPartition(seatsOf(4, { 1: leading }), 3)).toEqual(sidesOf([1], [0, 2, 3]));
    expect(suggestedPartition(seatsOf(5, { 0: leading, 4: crashed }), 3)).toEqual(
      sidesOf([0, 4], [1, 2, 3]),
    );
    expect(suggestedPartition(seatsOf(2), 2)).toEqual(sidesOf([0], [1]));
    expect(suggestedPartition(seatsOf(1), 1)).toBeNull();
  });

  test('heals when the last replica of a side moves across', () => {
    const moved = present(movedAcross(twoAndThree, testMemberId(1)));
    expect(moved).toEqual(sidesOf([0], [2, 3, 4, 1]));
    expect(movedAcross(moved, testMemberId(0))).toBeNull();
  });
});

describe('sides', () => {
  const sizesOf = (seats: readonly SeatView[], partition: PartitionSides | null = null) =>
    ringSidesOf(seats, partition).map((side) => side.seats.length);

  test('a replica that is cut off stays in the ring, unless a facilitator has made it a side', () => {
    const seats = seatsOf(3, { 0: cutTo(1, 2) });
    expect(sizesOf(seats)).toEqual([3]);
    expect([...cutOffIdsOf(ringSidesOf(seats, null))]).toEqual([testMemberId(0)]);
    expect(sizesOf(seats, sidesOf([0], [1, 2]))).toEqual([1, 2]);
  });

  test('a replica that came after the partition reaches both sides, so the ring stays whole', () => {
    const seats = seatsOf(5, { 0: cutTo(2, 3), 1: cutTo(2, 3) });
    expect(sizesOf(seats, sidesOf([0, 1], [2, 3]))).toEqual([5]);
  });

  test('where a clock ends each round, no side is promised anything or has to wait', () => {
    const headings = sideHeadingsOf(ringSidesOf(seatsOf(5), twoAndThree), 3, 'synchronous');
    expect(headings.map(({ text }) => text)).toEqual(['2 of 5: may go on', '3 of 5: may go on']);
  });

  test('groups that people have cut apart are sides, and lonely replicas share one more', () => {
    const cuts = { 0: cutTo(2, 3), 1: cutTo(2, 3), 4: cutTo(0, 1, 2, 3, 5), 5: cutTo(0, 1, 2, 3) };
    const sides = ringSidesOf(seatsOf(6, cuts), null);
    expect(sides.map(({ groups }) => groups.length)).toEqual([1, 1, 2]);
    expect(sideHeadingsOf(sides, 4).at(-1)?.text).toBe('1 of 6: must wait');
  });

  test.each<[string, Changes, number, string]>([
    ['all run', {}, 3, '3 of 5: goes on'],
    ['one has crashed', { 4: crashed }, 3, '2 of 5: must wait'],
    ['the quorum is larger', {}, 4, '3 of 5: must wait'],
    ['one is cut off from its side', { 4: cutTo(2, 3) }, 3, '2 of 5: must wait'],
    ['there is no news of one', { 4: { stale: true } }, 3, '3 of 5: no news'],
    ['a crashed one may have restarted', { 4: { ...crashed, stale: true } }, 3, '3 of 5: no news'],
    ['news would not help', { 4: { stale: true } }, 4, '3 of 5: must wait'],
    ['a liar is needed', { 4: { liar: 'declared' } }, 3, '3 of 5: may go on'],
    ['a liar leads it', { 4: { ...leading, liar: 'declared' } }, 2, '3 of 5: may go on'],
    ['one has stopped voting', { 4: { summary: stopped } }, 3, '2 of 5: must wait'],
    ['one only listens', { 4: { faults: mute } }, 3, '3 of 5: may go on'],
    ['one has no vote', { 4: { membership: 'learner' } }, 3, '2 of 4: must wait'],
  ])('the heading, if %s', (_, changes, quorum, text) => {
    expect(sideHeadingsOf(ringSidesOf(seatsOf(5, changes), twoAndThree), quorum)[1]?.text).toBe(
      text,
    );
  });

  test.each<[number, PartitionSides, number, string]>([
    [4, twoAndThree, 3, 'this side has the majority'],
    [0, twoAndThree, 3, 'this side still has the majority'],
    [4, twoAndThree, 4, 'neither side has enough replicas'],
    [4, twoAndThree, 1, 'both sides go on'],
    [4, sidesOf([0], [1, 2, 3, 4]), 3, 'the other side still has the majority'],
    [0, sidesOf([0], [1, 2, 3, 4]), 3, 'the network heals'],
  ])('the forecast of a move (%#)', (moved, partition, quorum, text) => {
    const seats = seatsOf(5);
    expect(moveForecastOf(ringSidesOf(seats, partition), present(seats[moved]), quorum)).toBe(text);
  });

  test('the forecast of a move does not count on a silent replica', () => {
    const seats = seatsOf(5, { 0: { stale: true } });
    const forecast = moveForecastOf(ringSidesOf(seats, twoAndThree), present(seats[4]), 3);
    expect(forecast).toBe('too few replicas send news');
  });

  test('a press on a link cuts it, and the next one restores it', () => {
    const seats = seatsOf(3, { 0: { mine: true, ...cutTo(1) } });
    expect(seats.slice(1).map((peer) => linkToggleOf(seats, peer).cut)).toEqual([null, 'both']);
  });
});

describe('a replica', () => {
  const screen = protocolUiOf('raft');
  const wordsOf = (changes: Partial<SeatView>, isCutOff = false) =>
    statusWordsOf(seatFixture(0, changes), { screen, quorum: 2, isCutOff });
  const textsOf = (...args: Parameters<typeof wordsOf>) => wordsOf(...args).map(({ text }) => text);

  test.each(protocolNames)('%s: without news, it is grey and says so', (protocol) => {
    const context = { screen: protocolUiOf(protocol), quorum: 2, radius: 3 };
    const silent = seatFixture(0, { stale: true, heardAgoMs: 4_200 });
    const unknown = seatFixture(0, { condition: 'unknown', summary: null });
    expect([silent, unknown].map((seat) => replicaLookOf(seat, context).state)).toEqual([
      'unknown',
      'unknown',
    ]);
    expect([silent, unknown].flatMap((seat) => statusWordsOf(seat, context))).toEqual([
      { text: 'no news for 4 s', tone: 'grey' },
      { text: 'no news', tone: 'grey' },
    ]);
  });

  test('says the most important first, and leaves out what does not fit', () => {
    expect(textsOf({})).toEqual(['follower']);
    expect(textsOf({ clock: { rate: 10, offsetMs: 0 } })).toEqual(['fast clock']);
    expect(textsOf(crashed, true)).toEqual(['crashed', 'cut off']);
    const words = wordsOf({ ...leading, liar: 'convicted', disk: { type: 'lying' } });
    expect(words.map(({ text }) => text)).toEqual(['convicted', 'leader', 'lying disk']);
    expect([3, 11, 20].map((width) => fittingWordsOf(words, width, 1).length)).toEqual([1, 2, 3]);
  });

  test('without a store, shows the word for its era if there is room, and on a wall only if people know it', () => {
    const screen = protocolUiOf('benor');
    const seat = seatFixture(0);
    expect(replicaLookOf(seat, { screen, radius: 3 })).toMatchObject({
      caption: screen.terms.era,
      text: '1',
    });
    expect(replicaLookOf(seat, { screen, radius: 1.5 }).caption).toBeUndefined();
    const wording = { hasEras: false, statusOf: () => ({ text: '', tone: 'plain' }) as const };
    const { caption = '', text } = replicaLookOf(seat, { screen, radius: 3, wording });
    expect([caption, text]).toEqual(['', '']);
  });

  test('shortens a name that does not fit, and never to that of another', () => {
    const name = 'Maximiliane Lindqvist';
    const short = (width: number, other: string, mine = false) =>
      fittingNameOf({ name, mine }, { names: [name, other], initials: 'ML' }, width);
    expect([20, 9, 4].map((width) => short(width, 'Ben'))).toEqual([name, 'Maximiliane', 'ML']);
    expect(short(9, 'Maximiliane Roth')).toBe('ML');
    expect([20, 4].map((width) => short(width, 'Ben', true))).toEqual([`${name} · you`, 'you']);
  });
});
