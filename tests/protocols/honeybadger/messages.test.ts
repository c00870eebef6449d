/** What others see of HoneyBadger: its messages on the wire, its evidence, and its summaries. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { splitIntoParts } from '#protocols/honeybadger/catching-up.ts';
import { badgerEvents, type BadgerNote } from '#protocols/honeybadger/events.ts';
import { accountability, topicOf } from '#protocols/honeybadger/evidence.ts';
import {
  digestOfPayload,
  messageSchema,
  type BadgerMessage,
  type BadgerStatement,
} from '#protocols/honeybadger/messages.ts';
import { honeyBadger } from '#protocols/honeybadger/protocol.ts';
import { settingOf } from '#protocols/honeybadger/setting.ts';
import {
  counts,
  detailOf,
  detailSchema,
  summarize,
  summarizeMessage,
} from '#protocols/honeybadger/summary.ts';
import { shortDigest } from '#protocols/shared/kit/encoding/digest.ts';
import type { VerificationContext } from '#protocols/shared/kit/evidence/evidence.ts';
import { r, roster, firstClientOwner, putSummary } from '../fixtures/ids.ts';
import { batch, checkpoint, signed } from '../pbft/statements.ts';
import {
  at,
  BadgerTestBench,
  agreementMessage,
  decryptLabelOf,
  sharesMessage,
  statusMessage,
  valMessage,
  vote,
} from './test-bench.ts';
import { nonEmpty } from '../../setup/present.ts';

const where = at(3, 1);
const round = { instance: 301, round: 2 };
const digest = 'a'.repeat(64);
const short = (payload: string) => shortDigest(digestOfPayload(payload));
const [executed] = splitIntoParts(3, batch(1)) as [BadgerMessage];
const fetchBatch = { type: 'FETCH-BATCH', ...where, digest } as const;
const signedState = { type: 'CHECKPOINT', statement: checkpoint(r(1), 8, digest) } as const;

describe('messages', () => {
  test.each<[BadgerMessage, number | null, string, boolean]>([
    [valMessage(where, 'aa'), 3, 'request', true],
    [vote('ECHO', 1, where, 'aa'), 3, 'granted', true],
    [vote('READY', 1, where, 'aa'), 3, 'granted', true],
    [agreementMessage(1, { kind: 'BVAL', ...round, value: 1 }), 3, 'granted', true],
    [agreementMessage(1, { kind: 'AUX', ...round, value: 1 }), 3, 'granted', true],
    [agreementMessage(1, { kind: 'CONF', ...round, values: [1] }), 3, 'granted', true],
    [agreementMessage(1, { kind: 'COIN', ...round }), 3, 'granted', true],
    [agreementMessage(1, { kind: 'DECIDED', ...round, value: 1 }), 3, 'granted', true],
    [sharesMessage(1, where), 3, 'granted', true],
    [{ type: 'SHARES', shares: [] }, null, 'granted', true],
    [executed, 3, 'request', true],
    [fetchBatch, null, 'request', false],
    [statusMessage(), null, 'request', false],
    [signedState, null, 'granted', false],
  ])('message %# passes the schema, and is shown with its slot', (message, term, shape, heavy) => {
    expect(v.is(messageSchema, message)).toBe(true);
    expect(summarizeMessage(message)).toEqual({ name: message.type, term, shape, heavy });
  });

  const instancesMax = limits.slotsInWindowMax * limits.votersMax;
  const tooMany = Array<number>(instancesMax + 1).fill(1);
  test.each([
    ['an ECHO as READY', { ...vote('ECHO', 1, where, 'aa'), type: 'READY' }],
    ['a READY as ECHO', { ...vote('READY', 1, where, 'aa'), type: 'ECHO' }],
    ['an ECHO as VAL', { ...vote('ECHO', 1, where, 'aa'), type: 'VAL', payload: 'aa' }],
    ['slot 0', valMessage(at(0, 1), 'aa')],
    ['a ciphertext that is not hex', valMessage(where, 'soup')],
    ['too many parts', { ...executed, part: limits.votersMax }],
    ['too many batches', statusMessage({ undelivered: tooMany })],
    ['too many agreements', statusMessage({ running: tooMany })],
  ])('[K7] [K8] the schema refuses %s', (_, message) => {
    expect(v.is(messageSchema, message)).toBe(false);
  });

  test('[K7] the largest STATUS of an honest replica passes', () => {
    const { window } = settingOf(roster(limits.votersMax), []);
    const running = Array<number>((window + 1) * limits.votersMax).fill(1);
    expect(v.is(messageSchema, statusMessage({ running }))).toBe(true);
  });

  test.each<[BadgerMessage | null, BadgerMessage, string]>([
    [null, valMessage(where, 'aa'), 'VAL'],
    [valMessage(where, 'aa'), vote('ECHO', 0, where, 'aa'), 'ECHO'],
    [statusMessage(), vote('ECHO', 0, where, 'aa'), 'again'],
    [fetchBatch, valMessage(where, 'aa'), 'again'],
    [null, signedState, 'checkpoint'],
    [statusMessage(), executed, 'help'],
  ])('message %# is counted by its cause', (cause, message, kind) => {
    const sorter = counts.createClassifier();
    sorter.beginStep(cause && { from: r(1), message: cause });
    expect(sorter.classify(r(1), message)).toBe(kind);
    expect([...counts.kinds, ...counts.overheadKinds].map(({ id }) => id)).toContain(kind);
  });
});

describe('evidence', () => {
  const claims = (...bodies: BadgerStatement[]) => {
    const parts = bodies.map((body) => signed(r(1), body));
    return accountability.kinds.flatMap((kind) => {
      const claim = kind.provenClaim(parts, {} as VerificationContext);
      return claim === null ? [] : `${kind.id}: ${claim}`;
    });
  };
  const said = (kind: 'VAL' | 'ECHO' | 'READY', payload: string, position = where) =>
    ({ kind, ...position, digest: digestOfPayload(payload) }) as const;
  const aux = (value: 0 | 1) => ({ kind: 'AUX', ...round, value }) as const;
  const both = `${short('aa')} and ${short('bb')}`;

  test.each<[BadgerStatement, BadgerStatement, string]>([
    [said('VAL', 'aa'), said('VAL', 'bb'), `E1: proposed ${both} for slot 3`],
    [said('ECHO', 'aa'), said('ECHO', 'bb'), `E2: sent ECHO for ${both} as batch 2 of slot 3`],
    [said('READY', 'aa'), said('READY', 'bb'), `E2: sent READY for ${both} as batch 2 of slot 3`],
    [aux(0), aux(1), 'E2: signed two different AUX messages in round 2 of agreement 301'],
  ])('pair %# convicts', (a, b, claim) => {
    expect(claims(a, b)).toEqual([claim]);
  });

  test.each<[string, BadgerStatement[]]>([
    ['one statement', [said('VAL', 'aa')]],
    ['the same twice', [said('VAL', 'aa'), said('VAL', 'aa')]],
    ['two slots', [said('VAL', 'aa'), said('VAL', 'bb', at(4, 1))]],
    ['two places', [said('ECHO', 'aa'), said('ECHO', 'bb', at(3, 2))]],
    ['an ECHO and a READY', [said('ECHO', 'aa'), said('READY', 'bb')]],
    ['an ECHO and an AUX', [said('ECHO', 'aa'), aux(1)]],
  ])('nobody is convicted for %s', (_, bodies) => {
    expect(claims(...bodies)).toEqual([]);
  });

  test('statements that an honest replica may make together have different topics', () => {
    const states = [8, 16].map((n) => checkpoint(r(1), n, digest).body);
    const labels = [where, at(3, 2), at(4, 1)].map(decryptLabelOf);
    const bodies = [...states, ...labels, aux(0), { ...aux(0), round: 3 }, said('VAL', 'aa')];
    expect(new Set(bodies.map(topicOf)).size).toBe(bodies.length);
  });

  test('every kind of statement can be read back', () => {
    const statements = [
      valMessage(where, 'aa').statement,
      vote('ECHO', 1, where, 'aa').statement,
      vote('READY', 1, where, 'aa').statement,
      agreementMessage(1, aux(0)).statement,
      sharesMessage(1, where).shares[0],
      signedState.statement,
    ];
    for (const one of statements) expect(v.is(accountability.statement, one)).toBe(true);
  });

  test.each<[BadgerStatement, string | null, string | null]>([
    [said('VAL', 'aa'), 'proposal', null],
    [said('READY', 'aa'), 'vote', null],
    [{ kind: 'BVAL', ...round, value: 1 }, null, null],
    [aux(0), null, 'no to batch 2 of slot 3, in round 2'],
    [
      { kind: 'CONF', ...round, values: [0, 1] },
      null,
      'no and yes to batch 2 of slot 3, in round 2',
    ],
    [{ kind: 'DECIDED', ...round, value: 1 }, null, 'yes to batch 2 of slot 3'],
  ])('statement %# is named', (body, act, words) => {
    const subject = act && { act, place: 'batch 2 of slot 3', digest: digestOfPayload('aa') };
    expect([accountability.subjectOf(body), accountability.describeBody?.(body)]).toEqual([
      subject,
      words,
    ]);
  });
});

describe('the summary', () => {
  const rowOf = (bench: BadgerTestBench, place: number) =>
    detailOf(summarize(bench.state))?.proposals[place];
  const one = at(1, 1);

  test('of a new replica has no slot', () => {
    const summary = summarize(new BadgerTestBench().state);
    expect(summary).toMatchObject({ role: 'follower', term: 0, leader: null, log: [], votes: [] });
    expect(summary.configuration).toEqual({ voters: roster(4), votersOld: [], learners: [] });
    expect([detailOf(summary), accountability.proposalsIn(summary)]).toEqual([null, []]);
  });

  test('of a replica that has stopped says why', () => {
    const summary = summarize(new BadgerTestBench({ disk: new Map([['stopped', 'why']]) }).state);
    expect(summary).toMatchObject({ role: 'stopped', assumptionBroken: 'why' });
  });

  test('lists the slots after the stable checkpoint, at least four, and shows the next one once it has begun', () => {
    const bench = new BadgerTestBench({ checkpointEvery: 3 });
    bench.advance(4);
    bench.announceExecuted(5, []);
    const summary = summarize(bench.state);
    expect(summary).toMatchObject({ term: 5, commitIndex: 5, lastIndex: 5, snapshotIndex: 3 });
    expect([summary.executed?.n, detailOf(summary)?.n, counts.decisionCount(summary)]).toEqual([
      5, 5, 5,
    ]);
    expect(summary.log.map(({ index }) => index)).toEqual([2, 3, 4, 5]);
    expect(summary.log.slice(2)).toEqual([
      { index: 4, term: 4, kind: 'command', batch: putSummary('x', '4'), writer: firstClientOwner },
      { index: 5, term: 5, kind: 'noop', batch: {} },
    ]);
    bench.receive(1, valMessage(at(6, 1), []));
    expect(summarize(bench.state)).toMatchObject({ term: 6, commitIndex: 5, detail: { n: 6 } });
  });

  test('follows an encrypted batch until it is open', () => {
    const bench = new BadgerTestBench();
    bench.receive(1, valMessage(one, 'aa'));
    const nothing = { readies: 0, isDelivered: false, input: null, output: null, shares: 0 };
    const unread = { ...nothing, round: 1, batch: null };
    const held = { digest: short('aa'), isReceived: true, isSealed: true };
    expect(rowOf(bench, 1)).toEqual({ ...unread, ...held, echoes: 1 });
    const missing = { digest: '', isReceived: false, isSealed: false, echoes: 0 };
    expect(rowOf(bench, 2)).toEqual({ ...unread, ...missing });
    bench.receive(2, vote('ECHO', 2, one, 'aa'));
    bench.receive(3, vote('ECHO', 3, one, 'bb'));
    bench.deliver(one, 'aa');
    expect(rowOf(bench, 1)).toMatchObject({ echoes: 2, readies: 3, isDelivered: true, input: 1 });
    bench.runSlot('aa');
    bench.receiveEach([2, 3], (by) => sharesMessage(by, one));
    bench.answer({ type: 'falseShares', body: decryptLabelOf(one), signers: [r(2)] });
    expect(rowOf(bench, 1)).toMatchObject({ output: 1, shares: 2, batch: null });
    expect(rowOf(bench, 0)).toMatchObject({ input: null, output: 0, isSealed: false, batch: {} });
    expect(v.is(detailSchema, summarize(bench.state).detail)).toBe(true);
    bench.answer({ type: 'decrypted', body: decryptLabelOf(one), batch: batch(1) });
    expect(rowOf(bench, 1)).toMatchObject({ isSealed: true, batch: putSummary('x', '1') });
  });

  test('shows the batch that is delivered, not the one that its proposer sent', () => {
    const bench = new BadgerTestBench();
    bench.receive(1, valMessage(one, []));
    bench.receiveEach([1, 2], (by) => vote('READY', by, one, batch(1)));
    bench.receive(2, valMessage(one, batch(1)));
    const digest = shortDigest(digestOfPayload(batch(1)));
    expect(accountability.proposalsIn(summarize(bench.state))).toEqual([
      { place: 'batch 2 of slot 1', digest, batch: putSummary('x', '1'), isReceived: false },
    ]);
  });
});

test('events that repeat are told once for each slot, and routine ones belong to their slot', () => {
  const scene = { who: r(0), nameOf: () => 'Ana', waited: '' };
  const told = [
    { note: 'proposed', n: 3, batch: putSummary('x', '1') } as const,
    { note: 'batchRefused', from: r(1), n: 3, reason: 'second-batch' } as const,
    { note: 'batchFetched', n: 3, of: r(1) } as const,
    { note: 'subsetAgreed', n: 3, batches: 4, without: [] } as const,
    { note: 'garbageIgnored', n: 3, of: r(1) } as const,
    { note: 'repeatAsked', n: 3 } as const,
  ].map((note) => badgerEvents.describe(note, scene));
  expect(told.map((line) => [line?.dedupeKey, line?.decisionKey])).toEqual([
    [null, '3'],
    [`batchRefused ${r(1)} 3 second-batch`, null],
    [null, '3'],
    ['subsetAgreed 3', '3'],
    [`garbageIgnored 3 ${r(1)}`, null],
    ['repeatAsked 3', null],
  ]);
  expect(badgerEvents.describe({ note: 'proposed', n: 3, batch: {} }, scene)).toBeNull();
});

test.each<[BadgerNote, string, string]>([
  [
    { note: 'sharesRefused', n: 3, of: [r(1)], secret: 'coin' },
    'a coin in slot 3, from Ana',
    'CC7',
  ],
  [{ note: 'recovered', stable: 8, slots: 2 }, 'after slot 8 and its votes in 2 slots', 'HBR13'],
  [{ note: 'subsetAgreed', n: 3, batches: 3, without: [r(1)] }, 'for slot 3, without', 'HBR6'],
  [{ note: 'checkpointStable', n: 8 }, 'slot 8', 'HBR11'],
  [{ note: 'stateInstalled', n: 8, from: r(1) }, 'slot 8', 'HBR11'],
])('event %# passes the schema, and is told with its fields and its rule', (note, words, rule) => {
  expect(v.is(badgerEvents.schema, note)).toBe(true);
  const told = badgerEvents.describe(note, { who: r(0), nameOf: () => 'Ana', waited: '' });
  expect(told).toMatchObject({ text: expect.stringContaining(words), rule });
});

test('each kind of message in a slot has letters of its own, and a title where it is counted', () => {
  const { letters = [], describeMessage } = honeyBadger.terms;
  const kinds = [...counts.kinds.map(({ id }) => id), 'CHECKPOINT'];
  expect(letters.map(({ messageType }) => messageType)).toEqual(kinds);
  expect(new Set(letters.map((one) => one.letters).filter(Boolean)).size).toBe(kinds.length);
  for (const message of [valMessage(where, 'aa'), statusMessage(), executed]) {
    expect(describeMessage?.(summarizeMessage(message))).toMatch(/\w+ \w+/);
  }
  for (const { title } of nonEmpty([...counts.kinds, ...counts.overheadKinds]))
    expect(title).not.toBe('');
});

test('it needs n − f replicas, f + 1 equal answers, signatures and dealt keys', () => {
  expect([4, 5, 7].map((n) => honeyBadger.quorum(n, []))).toEqual([3, 4, 5]);
  expect([4, 5, 7].map((n) => honeyBadger.repliesNeeded(n, []))).toEqual([2, 2, 3]);
  expect(honeyBadger).toMatchObject({ signed: true, needsDealer: true, operations: [] });
  expect(honeyBadger.readModes([])).toEqual([]);
  expect(honeyBadger.switches?.map(({ name }) => name)).toEqual(['real-coins', 'no-encryption']);
});
