/** What Ben-Or shows to hosts and screens: its schemas, its summaries, its counts and its evidence. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import {
  lastPhaseChances,
  slowReplicaMeanPhases,
  splitVoteMeanPhases,
  flipsDifferChance,
} from '#protocols/benor/probabilities.ts';
import type { BenOrNote } from '#protocols/benor/events.ts';
import { accountability } from '#protocols/benor/evidence.ts';
import type { BenOrMessage, BenOrStatement } from '#protocols/benor/messages.ts';
import { benOr } from '#protocols/benor/protocol.ts';
import { thresholdsOf } from '#protocols/benor/rules.ts';
import { counts } from '#protocols/benor/summary.ts';
import { summarySchema } from '#protocols/shared/contract/display/summary.ts';
import { votersMinOf } from '#protocols/shared/contract/switches.ts';
import type { VerificationContext } from '#protocols/shared/kit/evidence/evidence.ts';
import { r } from '../fixtures/ids.ts';
import { BenOrTestBench, signedMessage, signedStatement } from './test-bench.ts';
import { present } from '../../setup/present.ts';

const report = { kind: 'REPORT', instance: 2, phase: 3, value: 1 } as const;
const proposal = { ...report, kind: 'PROPOSAL', value: null } as const;
const decided = { kind: 'DECIDED', instance: 2, value: 0 } as const;
const status = { type: 'STATUS', instance: 2, phase: 3 } as const;
const byzantine = ['byzantine'];

test('[K7] [K8] a message has a statement of its own kind, and has seen at most eleven', () => {
  const isValid = (message: object) => v.is(benOr.message, message);
  const seeing = (count: number) => ({
    ...signedMessage(1, report),
    saw: Array(count).fill(signedStatement(2, proposal)),
  });
  const good = [
    signedMessage(1, report),
    signedMessage(1, proposal),
    signedMessage(1, decided),
    status,
    seeing(11),
  ];
  const bad = [
    seeing(12),
    { ...signedMessage(1, report), type: 'PROPOSAL' },
    { ...signedMessage(1, decided), type: 'REPORT' },
    signedMessage(1, { ...report, value: null as never }),
    signedMessage(1, { ...decided, value: 2 as never }),
  ];
  expect(good.filter((one) => !isValid(one))).toEqual([]);
  expect(bad.filter(isValid)).toEqual([]);
});

test.each([
  [7, [], { quorum: 4, replies: 1, least: 3 }],
  [6, byzantine, { quorum: 5, replies: 2, least: 6 }],
  [11, byzantine, { quorum: 9, replies: 3, least: 6 }],
])('a room of %i with %j needs %j', (n, on, expected) => {
  const needs = {
    quorum: benOr.quorum(n, on),
    replies: benOr.repliesNeeded(n, on),
    least: votersMinOf(benOr, on),
  };
  expect(needs).toEqual(expected);
  const { figures, text } = benOr.terms.faultTolerance(n, on);
  expect(figures.map(({ value }) => value)).toEqual([n, n - expected.quorum, expected.quorum]);
  expect(figures.map(({ symbol }) => symbol)).toEqual(['n', 'f', 'n − f']);
  expect(figures[0]?.meaning).toBe('seats');
  expect(figures[1]?.meaning).toBe(on.length > 0 ? 'may fail or lie' : 'may be down');
  expect(text).toContain(on.length > 0 ? 'Liars need' : 'Lies tolerated: none');
});

test('a lobby with one seat says so', () => {
  expect(benOr.terms.faultTolerance(1).figures[0]?.meaning).toBe('seat');
});

test('people give inputs and flip coins, and read nothing', () => {
  expect(benOr.switches.map(({ name }) => name)).toEqual(['byzantine', 'toss-by-hand']);
  expect([benOr.operations, benOr.readModes([])]).toEqual([['propose', 'toss'], []]);
  expect(benOr).toMatchObject({ name: 'benor', signed: true, instances: { inputs: 'all' } });
});

test('the summary shows the counted votes, and whose votes the replica waits for', () => {
  const bench = new BenOrTestBench(5);
  bench.receive(3, { ...proposal, instance: 1, phase: 1 });
  expect(bench.open).toMatchObject({ value: null, waitsFor: [] });
  bench.input(1);
  bench.receive(2, { ...report, instance: 1, phase: 1, value: 0 });
  expect(bench.open).toMatchObject({
    value: 1,
    waitsFor: [r(1), r(3), r(4)],
    tallies: [
      { name: 'REPORT', needed: 3, votes: [{ from: r(2), value: 0 }] },
      { name: 'PROPOSAL', needed: 3, votes: [{ from: r(3), value: null }] },
    ],
  });
  bench.votes('REPORT', 1, 1, 1);
  expect(bench.open?.waitsFor).toEqual([r(1), r(2), r(4)]);
});

test('the summary asks for the flip by hand, until the coin is flipped', () => {
  const bench = new BenOrTestBench(3, ['toss-by-hand']);
  bench.input(0);
  bench.votes('REPORT', 1, 0, 1);
  expect(present(bench.open).wantsToss).toBeUndefined();
  bench.votes('PROPOSAL', 1, null, null);
  expect(present(bench.open).wantsToss).toBe(true);
  bench.timeout('toss');
  expect(present(bench.open).wantsToss).toBeUndefined();
});

test('the summary fits its schema in every step, and after a decision', () => {
  const bench = new BenOrTestBench(3, ['toss-by-hand']);
  const moves = [
    () => [],
    () => bench.input(0),
    () => bench.votes('REPORT', 1, 0, 1),
    () => bench.votes('PROPOSAL', 1, null, null),
    () => bench.timeout('toss'),
    () => bench.announce(1, 1, 1),
  ];
  const steps = moves.map((move) => {
    move();
    return (v.parse(summarySchema(benOr.detail), bench.summary).detail as { step: string }).step;
  });
  expect(steps).toEqual(['input', 'REPORT', 'PROPOSAL', 'toss', 'flip', 'input']);
});

test.each<[BenOrMessage, number | null, boolean]>([
  [signedMessage(1, report), 3, true],
  [signedMessage(1, decided), null, true],
  [status, null, false],
])('a message is drawn with its phase: %#', (message, term, heavy) => {
  expect(benOr.summarizeMessage(message)).toEqual({
    name: message.type,
    term,
    heavy,
    shape: 'request',
  });
});

test('messages are counted for each phase, and answers to a STATUS apart', () => {
  const sorter = counts.createClassifier();
  const kindAfter = (message: BenOrMessage | null) => {
    sorter.beginStep(message && { from: r(1), message });
    return sorter.classify(r(1), signedMessage(0, report));
  };
  expect(sorter.classify(r(1), signedMessage(0, report))).toBe('REPORT');
  expect([status, null, signedMessage(1, report)].map(kindAfter)).toEqual([
    'STATUS',
    'REPORT',
    'REPORT',
  ]);
  const ids = [counts.kinds, counts.overheadKinds].map((kinds) => kinds.map(({ id }) => id));
  expect([counts.countedPer, ...ids]).toEqual([
    'phase',
    ['REPORT', 'PROPOSAL'],
    ['DECIDED', 'STATUS'],
  ]);
  expect(counts.kinds.map(({ title }) => title)).toEqual(['reports', 'proposals']);
  expect(counts.formulas[0]?.perDecision(4)).toEqual({ REPORT: 12, PROPOSAL: 12 });
  const bench = new BenOrTestBench();
  bench.input(1);
  bench.announce(1, 1, 1);
  bench.input(1);
  expect(counts.decisionCount(bench.summary)).toBe(2);
});

const place = { instance: 2, phase: 3 };
test.each<[BenOrNote, string, string]>([
  [
    { note: 'proposed', ...place, value: null },
    'plain',
    'proposes nothing in phase 3 of instance 2',
  ],
  [{ note: 'adopted', ...place, value: 0 }, 'plain', 'adopts tea in phase 3 of instance 2'],
  [{ note: 'tossAwaited', ...place }, 'election', 'a coin to flip in phase 3 of instance 2'],
  [{ note: 'flipped', ...place, value: 1 }, 'election', 'in phase 3 of instance 2: soup'],
  [{ note: 'recovered', ...place }, 'plain', 'resumes phase 3 of instance 2'],
  [{ note: 'skipped', instance: 2 }, 'warning', 'skips to instance 2'],
  [{ note: 'instanceDecided', ...place, value: 0 }, 'commit', 'tea in instance 2, phase 3'],
])('screens tell %j', (note, tone, text) => {
  const { schema, describe: describeNote } = benOr.events;
  const told = describeNote(v.parse(schema, note), { who: r(0), nameOf: () => 'Ana', waited: '' });
  expect(told).toMatchObject({ tone, text: expect.stringContaining(text) });
});

describe('[E2] evidence', () => {
  const [kind] = accountability.kinds;
  const claimOf = (...parts: [number, BenOrStatement][]) =>
    kind?.provenClaim(
      parts.map(([by, body]) => signedStatement(by, body)),
      {} as VerificationContext,
    );
  const other = { ...report, value: 0 } as const;

  test('two values of one signer in one step convict it, in either order', () => {
    const claim = 'signed REPORT for soup and for tea in phase 3 of instance 2';
    expect([kind?.id, claimOf([1, report], [1, other]), claimOf([1, other], [1, report])]).toEqual([
      'E2',
      claim,
      claim,
    ]);
    expect(claimOf([1, decided], [1, { ...decided, value: 1 }])).toMatch(/ tea in instance 2$/);
  });

  test.each<[string, ...[number, BenOrStatement][]]>([
    ['no statement'],
    ['one statement', [1, report]],
    ['three statements', [1, report], [1, other], [1, other]],
    ['two signers', [1, report], [2, other]],
    ['the same value', [1, report], [1, report]],
    ['two steps', [1, report], [1, proposal]],
    ['two phases', [1, report], [1, { ...other, phase: 4 }]],
    ['two instances', [1, report], [1, { ...other, instance: 4 }]],
  ])('%s: nobody is convicted', (_, ...parts) => {
    expect(claimOf(...parts)).toBeNull();
  });

  test('screens name a statement in words', () => {
    expect([proposal, decided].map((body) => accountability.describeBody?.(body))).toEqual([
      'nothing in phase 3 of instance 2',
      'tea in instance 2',
    ]);
  });
});

test('the calculated chances: equal inputs decide at once, and all phases add up to 1', () => {
  const thresholds = thresholdsOf(4, 1, 'crash');
  expect(lastPhaseChances(thresholds, [0, 4], 2)).toEqual([1, 0]);
  expect(lastPhaseChances(thresholds, [4, 0], 2)).toEqual([1, 0]);
  const chances = lastPhaseChances(thresholds, [2, 2], 99);
  expect(chances.slice(0, 3).map((chance) => chance.toFixed(4))).toEqual([
    '0.0000',
    '0.1490',
    '0.3159',
  ]);
  const ofFive = lastPhaseChances(thresholdsOf(5, 1, 'crash'), [3, 2], 2);
  expect(ofFive.map((chance) => chance.toFixed(4))).toEqual(['0.3378', '0.6197']);
  expect(chances.reduce((sum, chance) => sum + chance)).toBeCloseTo(1);
  expect([flipsDifferChance(3), splitVoteMeanPhases(5), slowReplicaMeanPhases]).toEqual([
    3 / 4,
    17,
    13,
  ]);
});
