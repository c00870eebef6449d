/** What the generals show to hosts and screens: their schemas, summaries, counts and evidence. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { summarySchema } from '#protocols/shared/contract/display/summary.ts';
import type { GeneralsNote } from '#protocols/generals/events.ts';
import { accountability } from '#protocols/generals/evidence.ts';
import type { OrderMessage } from '#protocols/generals/messages.ts';
import { generals } from '#protocols/generals/protocol.ts';
import { attack, expectedPaths, retreat } from '#protocols/generals/rules.ts';
import { counts, detailOf } from '#protocols/generals/summary.ts';
import type { VerificationContext } from '#protocols/shared/kit/evidence/evidence.ts';
import { r, roster } from '../fixtures/ids.ts';
import { GeneralsTestBench, oralOrder, signedOrder } from './test-bench.ts';

test('[K7] [BG8] a message names an instance from 1, and at most three of ten generals', () => {
  const isValid = (message: OrderMessage) => v.is(generals.message, message);
  const bad = [
    oralOrder('0', attack, 0),
    oralOrder('0123'),
    { ...oralOrder('0'), path: [10] },
    { ...signedOrder('012'), chain: signedOrder('0123').chain },
  ];
  expect([oralOrder('0'), signedOrder('098')].map(isValid)).toEqual([true, true]);
  expect(bad.filter(isValid)).toEqual([]);
});

test.each<[number, string[], number, string]>([
  [3, [], 0, 'one liar can defeat 3 generals. It takes 4'],
  [4, [], 1, 'With oral orders, 4 generals tolerate one liar'],
  [6, ['two-liars'], 0, 'two liars can defeat 6 generals. It takes 7'],
  [7, ['two-liars'], 2, 'tolerate two liars'],
  [3, ['signed'], 1, 'With signed orders, 3 generals tolerate one liar'],
])('%i generals with %j tolerate %i', (n, on, f, text) => {
  const rounds = on.includes('two-liars') ? 3 : 2;
  expect([generals.quorum(n, on), generals.repliesNeeded(n, on)]).toEqual([n - f, f + 1]);
  const size = generals.terms.faultTolerance(n, on);
  expect(size.figures.map(({ value }) => value)).toEqual([n, f, rounds]);
  expect(size.figures.map(({ symbol }) => symbol)).toEqual(['n', 'f', 'rounds']);
  expect(size.figures[0]?.meaning).toBe('generals');
  expect(size.text).toContain(text);
});

test('a lobby with one seat has one general', () => {
  expect(generals.terms.faultTolerance(1).figures[0]?.meaning).toBe('general');
});

test('only the first replica gives an input, and nobody reads', () => {
  expect(generals.switches.map(({ name }) => name)).toEqual(['signed', 'two-liars']);
  expect([generals.operations, generals.readModes([])]).toEqual([['propose'], []]);
  expect(generals).toMatchObject({
    name: 'generals',
    signed: true,
    instances: { inputs: 'first' },
  });
});

describe('the summary', () => {
  const idle = { input: null, decision: null, phase: 0, value: null, tallies: [], waitsFor: [] };

  test('of a new lieutenant names the commander, and no log', () => {
    expect(new GeneralsTestBench().summary).toEqual({
      role: 'follower',
      term: 0,
      leader: r(0),
      votedFor: null,
      votes: [],
      commitIndex: 0,
      lastIndex: 0,
      log: [],
      match: {},
      snapshotIndex: 0,
      configuration: { voters: roster(4), votersOld: [], learners: [] },
      assumptionBroken: null,
      instances: { past: [], open: { ...idle, instance: 1, wantsInput: false } },
      detail: { delayTicks: 100, instance: 0, heard: [] },
    });
    expect(detailOf(null)).toEqual({ delayTicks: 0, instance: 0, heard: [] });
  });

  test('of the commander shows its order, and when it takes the next one', () => {
    const bench = new GeneralsTestBench(4, [], 0);
    bench.command(1, retreat);
    const order = { instance: 1, input: retreat, phase: 2 };
    expect(bench.summary).toMatchObject({
      role: 'leader',
      term: 2,
      instances: { past: [], open: { ...idle, ...order, wantsInput: false } },
    });
    bench.endRound();
    expect(bench.summary).toMatchObject({
      commitIndex: 1,
      instances: {
        past: [{ ...order, decision: retreat }],
        open: { ...idle, instance: 2, wantsInput: true },
      },
    });
  });

  test('of a lieutenant shows what it heard, and for whom it waits with oral orders', () => {
    const bench = new GeneralsTestBench(5);
    const signing = new GeneralsTestBench(5, ['signed']);
    bench.receiveOrder('0', attack, 7);
    bench.receiveOrder('03', retreat, 7);
    signing.receiveOrder('02');
    expect(bench.summary.instances?.open).toMatchObject({
      instance: 7,
      input: null,
      waitsFor: [r(2), r(4)],
    });
    expect(signing.summary.instances?.open.waitsFor).toEqual([]);
    expect(detailOf(bench.summary)).toMatchObject({
      instance: 7,
      heard: [
        { path: '0', order: attack },
        { path: '03', order: retreat },
      ],
    });
  });

  test('of a lieutenant in round 1 waits for the commander', () => {
    const bench = new GeneralsTestBench();
    bench.receiveOrder('02');
    bench.receiveOrder('03');
    expect(bench.summary.instances?.open.waitsFor).toEqual([r(0)]);
  });

  test('fits its schema with ten generals, many orders and the highest number', () => {
    const bench = new GeneralsTestBench(10, ['two-liars']);
    const paths = [1, 2, 3].flatMap((round) => expectedPaths(round, bench.general.state.general));
    for (let number = limits.integerMax - 9; number <= limits.integerMax; number++) {
      for (const path of paths.slice(0, -1)) bench.receiveOrder(path, attack, number);
      bench.endRound(number);
      bench.endRound(number);
    }
    const { instances, commitIndex } = v.parse(summarySchema(generals.detail), bench.summary);
    expect([instances?.past.at(-1)?.instance, commitIndex]).toEqual(
      Array(2).fill(limits.integerMax),
    );
  });
});

test('a message is drawn and counted by its round', () => {
  expect(generals.summarizeMessage(oralOrder('02'))).toEqual({
    name: 'ATTACK',
    term: 2,
    shape: 'request',
    heavy: true,
  });
  expect(generals.summarizeMessage(oralOrder('0', retreat)).name).toBe('RETREAT');
  const kinds = ['0', '02', '023'].map((path) =>
    counts.createClassifier().classify(r(1), oralOrder(path)),
  );
  expect([kinds, counts.overheadKinds]).toEqual([counts.kinds.map(({ id }) => id), []]);
  expect(counts.formulas.map((formula) => formula.perDecision(7))).toEqual([
    { 1: 6, 2: 30, 3: 120 },
    { 1: 6, 2: 30 },
  ]);
  expect(counts.decisionCount({ ...new GeneralsTestBench().summary, commitIndex: 4 })).toBe(4);
});

const told = { instance: 2, order: attack, from: r(2) } as const;
test.each<[GeneralsNote, string, string]>([
  [{ note: 'heard', ...told, about: r(0) }, 'plain', 'G2 tells G1: “G0 said: attack”'],
  [{ note: 'late', ...told, about: null }, 'warning', 'ignores “attack” from G2'],
  [
    { note: 'silence', instance: 2, round: 3, from: [r(0), r(2)] },
    'fault',
    'from G0 and G2 in round 3',
  ],
  [
    { note: 'notBegun', instance: 2, reason: 'many' },
    'warning',
    'instance 2 without more witnesses: too many',
  ],
  [{ note: 'orderRefused', from: r(2) }, 'warning', 'refuses an order from G2'],
  [
    { note: 'instanceDecided', instance: 2, value: retreat, phase: 3 },
    'commit',
    'retreat in instance 2, round 3',
  ],
])('screens tell %j', (note, tone, text) => {
  const { schema, describe: describeNote } = generals.events;
  const scene = { who: r(1), nameOf: (id: string) => `G${parseInt(id, 16)}`, waited: '' };
  expect(describeNote(v.parse(schema, note), scene)).toMatchObject({
    tone,
    text: expect.stringContaining(text),
  });
});

test('screens tell a late order once for each sender, and an order that is not begun once', () => {
  const scene = { who: r(1), nameOf: () => '', waited: '' };
  const notes: GeneralsNote[] = [
    { note: 'late', ...told, about: null },
    { note: 'notBegun', instance: 2, reason: 'old' },
  ];
  const topics = notes.map((note) => generals.events.describe(note, scene)?.dedupeKey);
  expect(topics).toEqual([`late 2 ${r(2)}`, 'notBegun 2']);
});

describe('[E1] evidence', () => {
  const [kind] = accountability.kinds;
  const lastOf = ({ chain }: OrderMessage) => chain.at(-1) as OrderMessage['chain'][number];
  const claimOf = (...messages: OrderMessage[]) =>
    kind?.provenClaim(messages.map(lastOf), {
      voters: roster(4),
    } as unknown as VerificationContext);

  test('two orders of the commander for one instance convict it', () => {
    expect([kind?.id, claimOf(signedOrder('0'), signedOrder('0', retreat))]).toEqual([
      'E1',
      'signed both attack and retreat in instance 1',
    ]);
  });

  test.each<[string, ...OrderMessage[]]>([
    ['no order'],
    ['one order', signedOrder('0')],
    ['the same order twice', signedOrder('0'), signedOrder('0')],
    ['two instances', signedOrder('0'), signedOrder('0', retreat, 2)],
    ['a lieutenant signs first', signedOrder('01'), signedOrder('0', retreat)],
    ['a lieutenant signs second', signedOrder('0'), signedOrder('01', retreat)],
  ])('%s: nobody is convicted', (_, ...messages) => {
    expect(claimOf(...messages)).toBeNull();
  });

  test('screens name the commander’s statement a proposal, and a lieutenant’s a vote', () => {
    const name = { place: 'instance 1', digest: 'attack' };
    expect(
      ['0', '01'].map((path) => accountability.subjectOf(lastOf(signedOrder(path)).body)),
    ).toEqual([
      { ...name, act: 'proposal', batch: { label: 'attack' } },
      { ...name, act: 'vote', batch: { label: 'attack' } },
    ]);
    const bench = new GeneralsTestBench();
    bench.receiveOrder('0');
    bench.receiveOrder('02');
    bench.endRound();
    expect(accountability.proposalsIn(bench.summary)).toEqual([
      { ...name, batch: { label: 'attack' }, isReceived: true },
      { ...name, batch: { label: 'attack' }, isReceived: false },
    ]);
  });
});
