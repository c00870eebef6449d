/** The guards of repetition, catching up and restarts, on one replica. */
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { splitIntoParts } from '#protocols/honeybadger/catching-up.ts';
import { createReplica } from '#protocols/honeybadger/replica.ts';
import { agreementKey } from '#protocols/shared/kit/agreement/agreement.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { anySize } from '../fixtures/answer-sizes.ts';
import { put, r, roster } from '../fixtures/ids.ts';
import { batch, checkpoint, signedRequest } from '../pbft/statements.ts';
import {
  at,
  BadgerTestBench,
  agreementMessage,
  messagesIn,
  noteEffectsIn,
  sentLines,
  statusMessage,
  timersIn,
  valMessage,
  vote,
  type Effects,
} from './test-bench.ts';
import { testService } from '../fixtures/service.ts';

const one = at(1, 1);
const inClear = { switches: ['no-encryption'] };
const slotsTold = (effects: Effects) => messagesIn(effects, 'EXECUTED').map(({ n }) => n);
const upTo = (last: number, first = 1) =>
  Array.from({ length: last - first + 1 }, (_, i) => first + i);
const proofOf = (n: number, digest: string) =>
  ({ type: 'STABLE', checkpoints: [1, 2, 3].map((by) => checkpoint(r(by), n, digest)) }) as const;
/** The first timeout notices the last progress, and the second that there was no more. */
const waitUnanswered = (bench: BadgerTestBench) =>
  [bench.timeout('repeat'), bench.timeout('repeat')].flat();

const fetchAfter = (executed: number) =>
  ({ type: 'FETCH-DECIDED', stable: 0, executed, size: anySize, takesState: false }) as const;

describe('[HBR12] the timer', () => {
  test('doubles three times without progress, and is short again at once after progress', () => {
    const bench = new BadgerTestBench();
    expect(bench.startEffects).toEqual([]);
    const waits = [
      bench.receive(1, valMessage(one, [])),
      ...upTo(4).map(() => bench.timeout('repeat')),
    ];
    expect(timersIn(waits.flat(), 'repeat')).toEqual([150, 300, 600, 1_200, 1_200]);
    expect(bench.receive(3, vote('ECHO', 3, one, []))).toEqual([]);
    expect(timersIn(bench.receive(2, valMessage(at(1, 2), [])), 'repeat')).toEqual([150]);
    expect(timersIn(bench.receive(3, valMessage(at(1, 3), [])), 'repeat')).toEqual([]);
  });

  const bval = { kind: 'BVAL', instance: 101, round: 1, value: 1 } as const;
  test.each<[string, (bench: BadgerTestBench) => unknown]>([
    ['an ECHO', (bench) => bench.receive(2, valMessage(at(1, 2), []))],
    ['a READY', (bench) => bench.receiveEach([1, 2], (by) => vote('ECHO', by, one, []))],
    ['a vote', (bench) => bench.receiveEach([1, 2], (by) => agreementMessage(by, bval))],
    ['a first request', (bench) => bench.request(1)],
  ])('asks nobody after %s of its own, but the next time', (_, progress) => {
    const bench = new BadgerTestBench();
    bench.receive(1, valMessage(one, []));
    progress(bench);
    expect(sentLines(bench.timeout('repeat'))).toEqual([]);
    const effects = bench.timeout('repeat');
    expect(sentLines(effects)).toEqual(['STATUS 123']);
    expect(noteEffectsIn(effects)).toEqual([{ note: 'repeatAsked', n: 1 }]);
  });

  test('asks for just what it lacks, and says whether requests wait', () => {
    const bench = new BadgerTestBench();
    bench.deliver(one, []);
    bench.decide(at(1, 2), 0);
    bench.decide(at(1, 3), 1);
    const lacks = { undelivered: [100, 103], running: [100, 101], asksBack: true };
    expect(messagesIn(waitUnanswered(bench), 'STATUS')).toEqual([statusMessage(lacks)]);
    bench.request(1);
    expect(messagesIn(bench.timeout('repeat'), 'STATUS')).toMatchObject([{ hasRequests: true }]);
  });

  test('after a slot, asks only the replicas that it has not heard in it, and then stops', () => {
    const bench = new BadgerTestBench();
    bench.runSlot();
    expect(waitUnanswered(bench)).toEqual([]);
    for (const place of [0, 1, 2, 3]) bench.decide(at(2, place), 0);
    const effects = waitUnanswered(bench);
    expect([sentLines(effects), noteEffectsIn(effects)]).toEqual([['STATUS 3'], []]);
    expect(messagesIn(effects, 'STATUS')).toMatchObject([{ asksBack: true }]);
    bench.receive(3, statusMessage({ executed: 2 }));
    bench.receive(3, vote('ECHO', 3, one, []));
    expect(timersIn(bench.timeout('repeat'), 'repeat')).toEqual([]);
  });

  test.each<[string, (bench: BadgerTestBench) => Effects]>([
    ['the slot after the next', (bench) => bench.receive(1, vote('ECHO', 1, at(2, 1), []))],
    ['missed slots', (bench) => bench.receiveEach([1, 2], () => statusMessage({ executed: 1 }))],
    ['a checkpoint', (bench) => bench.receive(1, proofOf(8, 'a'.repeat(64)))],
  ])('runs while it waits for %s', (_, cause) => {
    const bench = new BadgerTestBench();
    expect(timersIn(cause(bench), 'repeat')).toEqual([150]);
    const effects = bench.timeout('repeat');
    expect([sentLines(effects)[0], noteEffectsIn(effects)]).toEqual(['STATUS 123', []]);
  });

  test('[HBR11] asks a quorum, and then one more replica at each timeout', () => {
    const bench = new BadgerTestBench();
    expect(sentLines(bench.receive(3, proofOf(8, 'a'.repeat(64))))).toEqual(['FETCH-DECIDED 231']);
    expect(sentLines(bench.timeout('fetch'))).toEqual(['FETCH-DECIDED 2']);
  });

  test.each<[string, (bench: BadgerTestBench, place: number) => unknown, object]>([
    [
      'until its agreements have halted',
      (bench, place) => bench.deliver(at(1, place), []),
      { undelivered: [200, 201, 202, 203], running: [100, 101, 102, 103, 200, 201, 202, 203] },
    ],
    [
      'until it has the batches that are taken',
      (bench, place) => bench.decide(at(1, place), place === 0 ? 0 : 1),
      { undelivered: [101, 102, 103, 200, 201, 202, 203], running: [200, 201, 202, 203] },
    ],
  ])('[HBR14] in a slot that it was only told, it asks all %s', (_, act, lacks) => {
    const bench = new BadgerTestBench();
    bench.announceExecuted(1, []);
    bench.receive(3, statusMessage({ executed: 1 }));
    for (const place of [0, 1, 2, 3]) act(bench, place);
    const effects = bench.timeout('repeat');
    expect(sentLines(effects)).toEqual(['STATUS 123']);
    expect(messagesIn(effects, 'STATUS')).toMatchObject([lacks]);
  });

  test('[K13] after a sleep it asks at once, starts the timer again, and renews its quota', () => {
    const bench = new BadgerTestBench();
    bench.receive(1, valMessage(one, []));
    const ask = () => sentLines(bench.receive(3, statusMessage({ undelivered: [101] })));
    expect(upTo(3).flatMap(ask)).toHaveLength(2);
    const effects = bench.step({ type: 'wake', elapsedTicks: 9_000 });
    expect(messagesIn(effects, 'STATUS')).toMatchObject([{ asksBack: true }]);
    expect([timersIn(effects, 'repeat'), ask()]).toEqual([[150], ['ECHO 3']]);
  });
});

describe('[HBR12] the answer to a STATUS', () => {
  function midSlot(): BadgerTestBench {
    const bench = new BadgerTestBench();
    bench.deliver(one, 'aa');
    return bench;
  }

  test.each([
    [{}, []],
    [{ asksBack: true }, ['STATUS 3']],
    [{ undelivered: [100] }, ['VAL 3', 'ECHO 3']],
    [{ undelivered: [101] }, ['ECHO 3', 'READY 3']],
    [{ running: [101] }, ['BVAL 3']],
    [{ undelivered: [102, 104, 901], running: [102, 104, 901] }, []],
  ])('%j brings %j', (fields, expected) => {
    const effects = midSlot().receive(3, statusMessage(fields));
    expect(sentLines(effects)).toEqual(expected);
    expect(messagesIn(effects, 'STATUS').some(({ asksBack }) => asksBack)).toBe(false);
  });

  test('has no batch before this replica has proposed', () => {
    const bench = new BadgerTestBench();
    bench.receive(1, valMessage(one, []));
    expect(sentLines(bench.receive(3, statusMessage({ undelivered: [100] })))).toEqual([]);
  });

  test('[K11] has each thing twice in a period, and four STATUS', () => {
    const bench = new BadgerTestBench();
    bench.runSlot('aa');
    const question = statusMessage({
      undelivered: [100, 102],
      running: [101, 102],
      asksBack: true,
    });
    const answers = sentLines(bench.receiveEach(Array(9).fill(3), () => question));
    const count = (what: string) => answers.filter((each) => each === `${what} 3`).length;
    expect(['STATUS', 'VAL', 'ECHO', 'READY', 'DECIDED', 'SHARES'].map(count)).toEqual([
      4, 2, 4, 2, 4, 2,
    ]);
    bench.timeout('repeat');
    expect(sentLines(bench.receive(3, question))).toEqual([]);
    bench.timeout('answers');
    expect(sentLines(bench.receive(3, question))).toContain('SHARES 3');
  });

  test('[HBR11] has the proof of a later checkpoint', () => {
    const bench = new BadgerTestBench({ checkpointEvery: 2 });
    bench.advance(2);
    expect(sentLines(bench.receive(3, statusMessage({ executed: 2 })))).toEqual(['STABLE 3']);
  });
});

describe('[HBR14] a replica that is behind', () => {
  const inSlot = (n: number) => (by: number) => vote('ECHO', by, at(n, 1), []);

  test('asks all at once when it has dropped messages of f + 1, and once in each period', () => {
    const bench = new BadgerTestBench();
    expect(bench.receiveEach([1, 1], inSlot(9))).toEqual([]);
    const effects = bench.receive(2, inSlot(9)(2));
    expect(sentLines(effects)).toEqual(['STATUS 123']);
    expect(messagesIn(effects, 'STATUS')).toMatchObject([{ executed: 0, asksBack: false }]);
    expect(
      sentLines([...bench.receive(3, inSlot(9)(3)), ...bench.announceExecuted(1, [])]),
    ).toEqual([]);
    expect(messagesIn(bench.timeout('repeat'), 'STATUS')).toMatchObject([{ executed: 1 }]);
  });

  test('does not ask for messages that it has kept, or for slots that it has executed', () => {
    const bench = new BadgerTestBench();
    expect(sentLines(bench.receiveEach([1, 2], inSlot(2)))).toEqual([]);
    bench.announceExecuted(1, []);
    expect(sentLines(bench.receiveEach([1, 2], () => statusMessage({ executed: 1 })))).toEqual([]);
  });

  test('does not wait for the long timer of its time away', () => {
    const bench = new BadgerTestBench();
    bench.receive(1, valMessage(one, []));
    waitUnanswered(bench);
    expect(timersIn(bench.receiveEach([1, 2], inSlot(9)), 'repeat')).toEqual([150]);
  });

  test('asks again halfway through a long answer', () => {
    const bench = new BadgerTestBench();
    bench.advance(1);
    bench.receiveEach([1, 2], inSlot(999));
    bench.advance(limits.slotsPerAnswerMax / 2 - 1);
    expect(bench.state.lastAskedSlot).toBe(1);
    expect(sentLines(bench.announceExecuted(bench.state.executed + 1, []))).toEqual(['STATUS 123']);
  });

  test('[HBR11] asks again when it has installed a state, and forgets what it was told before', () => {
    const ahead = new BadgerTestBench({ checkpointEvery: 2 });
    ahead.advance(2);
    const { checkpoints } = ahead.state.stable;
    const { chunks: pieces = [], chunkDigests = [] } = ahead.state.stableSnapshot ?? {};
    const bench = new BadgerTestBench({ checkpointEvery: 2 });
    bench.receiveEach([1, 2], inSlot(9));
    bench.announceExecuted(2, batch(2));
    bench.announceExecuted(3, batch(3));
    bench.receive(1, { type: 'STABLE', checkpoints });
    bench.receive(1, { type: 'STATE', checkpoints, pieces: chunkDigests });
    const effects = bench.receive(1, { type: 'DATA', n: 2, piece: 0, data: pieces.join('') });
    expect(messagesIn(effects, 'STATUS')).toMatchObject([{ stable: 2, executed: 3 }]);
    expect([bench.state.slotReports.size, bench.state.learnedBatches.size]).toEqual([0, 0]);
  });

  test('executes what f + 1 have told it, in the order of the slots', () => {
    const bench = new BadgerTestBench();
    bench.announceExecuted(2, batch(2));
    bench.announceExecuted(1, batch(1), [1, 1]);
    bench.announceExecuted(1, batch(9), [2]);
    bench.announceExecuted(1, batch(1), [2, 9]);
    expect(bench.state.executed).toBe(0);
    bench.announceExecuted(1, batch(1), [3]);
    expect([1, 2].map((n) => bench.state.slots.get(n)?.executedBatch)).toEqual([
      batch(1),
      batch(2),
    ]);
  });

  test('a liar cannot replace a slot that is confirmed', () => {
    const bench = new BadgerTestBench();
    bench.announceExecuted(2, batch(2));
    bench.announceExecuted(2, batch(9), [3]);
    bench.announceExecuted(1, []);
    expect(bench.state.slots.get(2)?.executedBatch).toEqual(batch(2));
  });

  test('[K11] keeps nothing about executed slots, and about those beyond one answer', () => {
    const bench = new BadgerTestBench();
    bench.announceExecuted(1, []);
    const last = 1 + limits.slotsPerAnswerMax;
    for (const n of [1, 2, last, last + 1]) bench.announceExecuted(n, [], [3]);
    expect([...bench.state.slotReports.keys()]).toEqual([2, last]);
  });

  describe('a slot that fills more than one message', () => {
    const large = upTo(12).map((seq) => signedRequest(seq, put('x', 'v'.repeat(16_384))));
    const parts = splitIntoParts(1, large);

    test('executes when all its parts are confirmed, in any order', () => {
      expect(parts.map(({ part, isLast }) => [part, isLast])).toEqual([
        [0, false],
        [1, true],
      ]);
      for (const order of [parts, parts.toReversed()]) {
        const bench = new BadgerTestBench();
        const counts = order.map(
          (part) => (bench.receiveEach([1, 2], () => part), bench.state.executedCount),
        );
        expect(counts).toEqual([0, 12]);
        expect(bench.state.slots.get(1)?.executedBatch).toEqual(large);
      }
    });

    test('does not end where a liar says so', () => {
      const bench = new BadgerTestBench();
      for (const part of parts.slice(0, 1)) {
        bench.receive(1, part);
        bench.receive(2, { ...part, isLast: true });
      }
      expect(bench.state.executed).toBe(0);
    });

    test('is sent whole, even if that exceeds the limit of a period', () => {
      const bench = new BadgerTestBench();
      const escaped = upTo(24).map((seq) => signedRequest(seq, put('x', '\u0001'.repeat(16_384))));
      bench.announceExecuted(1, escaped);
      bench.announceExecuted(2, []);
      expect(slotsTold(bench.receive(3, fetchAfter(0)))).toEqual([1, 1, 1]);
    });
  });
});

describe('[HBR14] a replica that helps', () => {
  test('[K11] tells each missed slot once in a period, with the proofs of checkpoints', () => {
    const bench = new BadgerTestBench({ checkpointEvery: 2 });
    bench.advance(5);
    const effects = bench.receive(3, fetchAfter(1));
    expect(messagesIn(effects, 'EXECUTED')).toEqual(
      upTo(5, 2).flatMap((n) => splitIntoParts(n, batch(n))),
    );
    expect(sentLines(effects).slice(0, 2)).toEqual(['EXECUTED 3', 'STABLE 3']);
    expect(slotsTold(bench.receive(3, fetchAfter(0)))).toEqual([1]);
  });

  test('then sends each new slot, in this period and the next', () => {
    const bench = new BadgerTestBench();
    bench.advance(1);
    bench.receive(3, statusMessage());
    const told = [2, 3, 4].map((n) => {
      const effects = bench.announceExecuted(n, []);
      bench.timeout('answers');
      return slotsTold(effects);
    });
    expect(told).toEqual([[2], [3], []]);
  });

  test('sends no new slots to a replica that is level, or more than one answer behind', () => {
    const bench = new BadgerTestBench();
    const last = limits.slotsPerAnswerMax;
    bench.advance(last);
    bench.receive(1, statusMessage({ stable: last, executed: last }));
    bench.receive(2, fetchAfter(0));
    expect(sentLines(bench.announceExecuted(last + 1, []))).toEqual(['EXECUTED 2']);
    expect(slotsTold(bench.receive(3, fetchAfter(0)))).toEqual(upTo(last));
    expect(sentLines(bench.announceExecuted(last + 2, []))).toEqual(['EXECUTED 2']);
  });

  test('[HBR11] tells nothing if it has deleted the next slot of the asker, but offers a state on request', () => {
    const before = new BadgerTestBench({ checkpointEvery: 2 });
    before.advance(3);
    const bench = new BadgerTestBench({ checkpointEvery: 2, disk: before.disk });
    expect(sentLines(bench.receive(3, statusMessage({ executed: 1 })))).toEqual(['AHEAD 3']);
    expect(slotsTold(bench.receive(2, statusMessage({ stable: 2, executed: 2 })))).toEqual([3]);
    expect(sentLines(bench.receive(3, fetchAfter(1)))).toEqual(['STATE 3']);
  });

  test('[K11] counts old slots by their size, empty ones too', () => {
    const bench = new BadgerTestBench({ checkpointEvery: 1 });
    const sizes = [[], batch(1)].map((requests, i) => {
      bench.announceExecuted(i + 1, requests);
      bench.receive(1, proofOf(i + 1, bench.state.snapshots.get(i + 1)?.digest ?? ''));
      return bench.state.historySegments[0]?.sizeBytes ?? 0;
    });
    const [empty = 0, both = 0] = sizes;
    expect(empty).toBeGreaterThan(0);
    expect(both - 2 * empty).toBeGreaterThan(JSON.stringify(batch(1)).length);
  });
});

describe('[HBR13] a restart', () => {
  function diskInSlot2(): ReadonlyMap<string, Json> {
    const bench = new BadgerTestBench();
    bench.announceExecuted(1, batch(1));
    bench.deliver(at(2, 1), 'aa');
    return bench.disk;
  }

  test('executes its slots again, counts its own votes again, and asks the others', () => {
    const bench = new BadgerTestBench({ disk: diskInSlot2() });
    expect(noteEffectsIn(bench.startEffects)).toEqual([{ note: 'recovered', stable: 0, slots: 1 }]);
    expect(sentLines(bench.startEffects)).toEqual([
      'ECHO 0',
      'ECHO 0',
      'READY 0',
      'BVAL 0',
      'STATUS 123',
    ]);
    expect(messagesIn(bench.startEffects, 'STATUS')).toMatchObject([
      { executed: 1, asksBack: true },
    ]);
    expect(bench.state.slots.get(1)?.executedBatch).toEqual(batch(1));
  });

  test('proposes no second batch, and echoes none', () => {
    const bench = new BadgerTestBench({ ...inClear, disk: diskInSlot2() });
    expect(
      sentLines([...bench.request(5), ...bench.receive(1, valMessage(at(2, 1), 'bb'))]),
    ).toEqual([]);
  });

  test('takes part in all slots that its disk has', () => {
    const before = new BadgerTestBench();
    before.advance(3);
    before.receive(1, valMessage(at(4, 1), []));
    const disk = new Map([...before.disk].filter(([key]) => !key.startsWith('executed/')));
    expect(sentLines(new BadgerTestBench({ disk }).receive(2, valMessage(at(4, 2), [])))).toEqual([
      'ECHO 0123',
    ]);
  });

  test('[K2] a slot is on the disk before its checkpoint leaves', () => {
    const effects = new BadgerTestBench({ checkpointEvery: 1 }).announceExecuted(1, batch(1));
    const place = effects.findIndex(({ type }) => type === 'send');
    expect(sentLines(effects)[0]).toBe('CHECKPOINT 0123');
    expect(JSON.stringify(effects.slice(0, place))).toContain('executed/');
  });

  test('[HBR11] a stable checkpoint replaces all records up to it, and no later one', () => {
    const bench = new BadgerTestBench({ checkpointEvery: 2 });
    bench.advance(1);
    for (const n of [1, 2, 3]) bench.deliver(at(n, 3), []);
    bench.advance(2);
    const kept = [...bench.disk.keys()].filter((key) => !key.startsWith('stable'));
    expect(kept.map((key) => key.replace(/\/0+/, ' ')).sort()).toEqual([
      'agreement 303',
      'echoed 3/3',
      'executed 3',
      'readied 3/3',
    ]);
  });

  const held = { digest: 'a'.repeat(64), payload: [], signature: '' };
  const slot1 = '0000000000000001';
  test.each<[string, Json]>([
    [`echoed/${slot1}/1`, { ...held, payload: 7 }],
    [`echoed/${slot1}/4`, held],
    ['echoed/x/1', held],
    [`readied/${slot1}/1`, 'no digest'],
    [`executed/${slot1}`, [7]],
    [agreementKey(101), 7],
    [agreementKey(104), { said: [], isHalted: false }],
    ['stable', { n: 8, digest: held.digest, checkpoints: [], pieces: 0 }],
  ])('with a damaged record %s, it stops for good', (key, value) => {
    const bench = new BadgerTestBench({ disk: new Map([[key, value]]) });
    expect(bench.state.stopReason).toContain(key.startsWith('agreement') ? 'agreement' : key);
    expect([sentLines(bench.startEffects), bench.receive(1, valMessage(at(1, 2), 'aa'))]).toEqual([
      [],
      [],
    ]);
    expect(noteEffectsIn(bench.request(1))).toMatchObject([{ reason: 'stopped-voting' }]);
  });

  test('a replica that had stopped stays silent, and executes nothing', () => {
    const bench = new BadgerTestBench({ disk: new Map([...diskInSlot2(), ['stopped', 'why']]) });
    expect(bench.startEffects.filter(({ type }) => type !== 'note')).toEqual([]);
    expect(bench.state).toMatchObject({ stopReason: 'why', executed: 0 });
  });
});

test('start comes first, and once', () => {
  const context = { self: r(0), voters: roster(4), timing: profiles.fast, service: testService() };
  const start = { type: 'start', durable: new Map(), incarnation: 1 } as const;
  expect(() => createReplica(context).step({ type: 'timeout', timer: 'repeat' })).toThrow(
    'start comes first',
  );
  expect(() => new BadgerTestBench().step(start)).toThrow('start comes first');
});

test('it refuses every operation', () => {
  const effects = new BadgerTestBench().step({ type: 'operate', operation: { type: 'toss' } });
  expect(noteEffectsIn(effects)).toEqual([{ note: 'operationRefused', operation: 'toss' }]);
});
