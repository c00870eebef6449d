/** Tests the verification of `stress leader-crash`, with one good room and every kind of bad room. */
import { describe, expect, test } from 'vitest';
import type { TabEvidence, ProbedLogEntry } from './probe/types.ts';
import { verifyRaftSafety } from './verify-raft-safety.ts';

const ana = 'a'.repeat(32);
const ben = 'b'.repeat(32);
const eva = 'e'.repeat(32);

const noop = (term: number): ProbedLogEntry => ({ term, client: null, seq: 0, key: '', value: '' });
const put = (seq: number, value: string): ProbedLogEntry => ({
  term: 1,
  client: 'c',
  seq,
  key: 'k',
  value,
});
/** The log has the second request twice, as after a retry. */
const log = [noop(1), put(1, 'v1'), put(2, 'v2'), put(2, 'v2'), noop(3)];

function evidenceOf(replica: string, changes: Partial<TabEvidence> = {}): TabEvidence {
  return {
    replica,
    submitted: 0,
    acks: [],
    refusals: [],
    applied: log.map((row, i) => [i + 1, row.client === null ? null : row.value] as const),
    positions: [
      [3, 1],
      [5, 3],
    ],
    contradictions: [],
    led: [],
    votesSent: [[1, ana]],
    votesOnDisk: [
      [1, ana],
      [2, replica],
      [3, ben],
    ],
    promises: { checked: 1, broken: [] },
    log,
    commitIndex: 5,
    store: [['k', 'v2']],
    storeTotal: 1,
    complaints: [],
    ...changes,
  };
}

const acks = [
  { key: 'k', value: 'v1', index: 2 },
  { key: 'k', value: 'v2', index: 3 },
];

/** A good room, with `changes` to the evidence of Eva's tab. */
function room(changes: Partial<TabEvidence> = {}): TabEvidence[] {
  return [
    evidenceOf(ana, { led: [1], submitted: 2, acks }),
    evidenceOf(ben, { led: [3] }),
    evidenceOf(eva, changes),
  ];
}

const failures = (all: readonly TabEvidence[]): string[] =>
  verifyRaftSafety(all)
    .filter(({ problems, checked }) => problems.length > 0 || checked === 0)
    .map(({ title }) => title);

test('a good room passes', () => {
  expect(failures(room())).toEqual([]);
});

test('an empty room proves nothing', () => {
  const promises = { checked: 0, broken: [] };
  const nothing = {
    promises,
    applied: [],
    positions: [],
    votesSent: [],
    votesOnDisk: [],
    log: [],
    store: [],
  };
  const empty = { ...nothing, commitIndex: 0, storeTotal: 0 };
  const all = [evidenceOf(ana, empty), evidenceOf(ben, empty)];
  expect(failures(all)).toHaveLength(verifyRaftSafety(all).length - 1);
});

const lost = 'every replica has every acknowledged write at its index';
const once = 'every write is executed once, where it was acknowledged';
const same = 'all logs agree up to what is committed';
const prefix = "every replica's applied sequence is a prefix of the longest";
const store = "every replica's store is what the log says";
const vote = 'no replica votes twice in a term (sent, and on the disk)';
const kept = 'every vote that left a worker is on its disk';
const held = 'every entry that a follower acknowledged is on its disk';
const leader = 'at most one leader in a term';
const answers = 'every write is answered in the end';
const complaint = 'no halt, no refusal, no broken assumption';

const replaced = (index: number, row: ProbedLogEntry): ProbedLogEntry[] =>
  log.map((r, i) => (i + 1 === index ? row : r));

/** Changes to the evidence of Eva's tab, and the verdict that must fail. */
const bad: [what: string, changes: Partial<TabEvidence>, title: string][] = [
  ['an acknowledged write is missing', { log: log.slice(0, 2), commitIndex: 2 }, lost],
  ['another write has its index', { log: replaced(2, put(1, 'v9')) }, lost],
  [
    'a write was answered at its second index',
    { acks: [{ key: 'k', value: 'v2', index: 4 }] },
    once,
  ],
  ['an entry differs', { log: replaced(4, noop(1)) }, same],
  ['an entry has another term', { log: replaced(5, noop(2)) }, same],
  ['another value was applied in an earlier incarnation', { applied: [[2, 'v9']] }, prefix],
  ['more was applied than the log has', { applied: [[6, 'v9']] }, prefix],
  ['another term was committed', { positions: [[3, 2]] }, prefix],
  [
    'two incarnations contradict each other',
    { contradictions: ['applied at 2: v1, then v9'] },
    prefix,
  ],
  ['its store has an old value', { store: [['k', 'v1']] }, store],
  ['its store has an extra key', { storeTotal: 2 }, store],
  [
    'it kept two votes of a term',
    {
      votesOnDisk: [
        [1, ana],
        [1, ben],
      ],
    },
    vote,
  ],
  ['it sent another vote than it kept', { votesSent: [[1, ben]] }, vote],
  ['it sent a vote that it did not keep', { votesSent: [[4, ben]] }, kept],
  ['its disk lacks an entry', { promises: { checked: 1, broken: ['entry 5'] } }, held],
  ['it led a term that another led', { led: [3] }, leader],
  ['a write was never answered', { submitted: 1 }, answers],
  ['a write executed and was refused', { refusals: ['state-full'] }, answers],
  ['it halted', { complaints: ['halted: the disk is full'] }, complaint],
];

describe('a bad room', () => {
  test.each(bad)('%s', (_what, changes, title) => {
    expect(failures(room(changes))).toContain(title);
  });
});
