/** The audit of a file in a room: it finds the broken rule, and never blames a right file. */
import { expect, test } from 'vitest';
import { Service } from '#protocols/shared/contract/service/service.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import type { OwnMessage } from '#protocols/own/messages.ts';
import type { RuleBreach } from '#protocols/own/room-outline.ts';
import { RoomReplica } from '#protocols/own/room-replica.ts';
import { sampleSource } from '#protocols/own/sample.ts';
import type { SeededRandom } from '#runtime/simulator/random.ts';
import { correctRaftFiles, buggyRaftFiles } from '../../../features/own-code/judge/files/index.ts';
import { sandbox } from '../../sandbox/sandbox-fixtures.ts';
import { isFullSize, bySuiteSize } from '../../../setup/suite-size.ts';
import { numberedMemberId } from '../guard/guard-fixture.ts';
import { StudentFileCluster } from './student-file-cluster.ts';

const right = [sampleSource, ...correctRaftFiles.map(({ source }) => source)];
const seeds = Array.from(
  { length: bySuiteSize({ quick: 1, full: 6, release: 21 }) },
  (_, i) => i + 1,
);
const runMs = bySuiteSize({ quick: 2_500, full: 10_000 });
/** Three to five different right files. */
const mixOf = (seed: number): string[] =>
  Array.from({ length: 3 + (seed % 3) }, (_, i) => right[(seed + 2 * i) % right.length] ?? '');

test.each(seeds)('right files on a bad network break no rule and miss no duty, seed %i', (seed) => {
  const sources = mixOf(seed);
  const cluster = new StudentFileCluster({ sources, seed }).run(runMs);
  expect(cluster.commitIndex).toBeGreaterThan(0);
  expect(cluster.breachesAt(...sources.keys())).toEqual([]);
  expect(cluster.missedAt(...sources.keys())).toEqual([]);
});

/** Moves some numbers of the message a little, and turns some answers round. */
function lie(message: OwnMessage, random: SeededRandom): OwnMessage {
  const changed = (_: string, value: unknown): unknown => {
    if (!random.chance(150)) return value;
    if (typeof value === 'number') return Math.max(1, value + random.between(-2, 2));
    return typeof value === 'boolean' ? !value : value;
  };
  return JSON.parse(JSON.stringify(message, changed)) as OwnMessage;
}

test.each(seeds)('[T4] a seat that lies cannot make a right file look wrong, seed %i', (seed) => {
  const sources = mixOf(seed);
  const cluster = new StudentFileCluster({ sources, seed, lie }).run(runMs);
  const honest = [...sources.keys()].slice(0, -1);
  expect([...cluster.breachesAt(...honest), ...cluster.missedAt(...honest)]).toEqual([]);
});

const found: readonly (readonly [file: string, rule: RuleBreach['rule']])[] = [
  ['leads-at-once', 'no votes'],
  ['commits-at-once', 'no majority'],
  ['votes-for-all', 'two votes'],
  ['vote-not-on-disk', 'two votes'],
  ['voter-counted-twice', 'no votes'],
  ['term-not-on-disk', 'old term'],
  ['any-log-wins', 'outdated candidate'],
  ['gap-accepted', 'mismatch'],
  ['log-not-on-disk', 'not stored'],
  ['figure-8', 'earlier term'],
  ['follower-commits-on-arrival', 'unconfirmed'],
];

test.each(isFullSize ? found : found.slice(0, 1))('%s is reported as “%s”', (name, rule) => {
  const source = buggyRaftFiles.find((file) => file.name === name)?.source ?? '';
  const sources = [source, source, source, source, sampleSource];
  const isFoundBy = (seed: number): boolean => {
    const cluster = new StudentFileCluster({ sources, seed }).run(
      bySuiteSize({ quick: 2_000, full: 8_000 }),
    );
    expect(cluster.breachesAt(4)).toEqual([]);
    return cluster.breachesAt(0, 1, 2, 3).some((breach) => breach.rule === rule);
  };
  expect(Array.from({ length: 20 }, (_, i) => i + 1).some(isFoundBy)).toBe(true);
});

test('a follower that does not compare prevLogTerm is reported, though it also commits', () => {
  const source = buggyRaftFiles.find(({ name }) => name === 'prev-term-ignored')?.source ?? '';
  const voters = [0, 1, 2].map(numberedMemberId);
  const context = {
    self: numberedMemberId(0),
    voters,
    timing: profiles.fast,
    service: new Service(),
  };
  const replica = new RoomReplica(context, { sandbox, source }, {});
  const append = { type: 'Append', prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 0 } as const;
  const first = { ...append, term: 1, entries: [{ term: 1, command: null }] };
  const second = {
    ...append,
    term: 3,
    prevLogIndex: 1,
    prevLogTerm: 2,
    entries: [],
    leaderCommit: 1,
  };
  replica.step({ type: 'start', durable: new Map(), incarnation: 1 });
  replica.step({ type: 'answer', answer: { type: 'flipped', value: 1 } });
  replica.step({ type: 'receive', from: numberedMemberId(1), message: first });
  expect(replica.state.breach).toBeNull();
  replica.step({ type: 'receive', from: numberedMemberId(2), message: second });
  expect(replica.state.breach).toMatchObject({ rule: 'mismatch', term: 3, index: 1 });
});
