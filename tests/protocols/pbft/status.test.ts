/** When a replica sends STATUS, what it says there, and what the others answer. Replica 1 of four. */
import { describe, expect, test } from 'vitest';
import type { Status } from '#protocols/pbft/messages.ts';
import { sendLines, timerLines } from '../fixtures/format-effects.ts';
import { put, r } from '../fixtures/ids.ts';
import { PbftTestBench, sentOfType } from './test-bench.ts';
import {
  benchInView,
  benchInViewChange,
  narrowWindowOptions,
  unknownDigest,
  checkpointProof,
  benchStableAtTwo,
  statusMessage,
  stoppedBench,
} from './fixtures.ts';
import {
  batch,
  messageWith,
  certificate,
  checkpoint,
  signedRequest,
  viewChange,
} from './statements.ts';

const toAll = 'STATUS to 0 2 3';

/** What it sends after a whole period without progress. */
function whenStill(bench: PbftTestBench): string[] {
  const first = sendLines(bench.timeout('status'));
  return first.some((line) => line.startsWith('STATUS'))
    ? first
    : sendLines(bench.timeout('status'));
}

/** It has executed slot 1, and knows that all others have too. */
function level(): PbftTestBench {
  const bench = new PbftTestBench();
  bench.decide(1, batch(1));
  bench.commit([0], 0, 1, batch(1));
  return bench;
}

describe('the status timer', () => {
  test('runs only while something is outstanding, and is set once', () => {
    const bench = new PbftTestBench();
    expect(bench.startEffects).toEqual([]);
    expect(timerLines('status', [...bench.request(1), ...bench.request(2)])).toEqual(['150']);
    expect(level().timeout('status')).toEqual([]);
  });

  test('doubles three times without progress', () => {
    const bench = new PbftTestBench();
    bench.request(1);
    const lengths = [1, 2, 3, 4].flatMap(() => timerLines('status', bench.timeout('status')));
    expect(lengths).toEqual(['300', '600', '1200', '1200']);
  });

  test.each<[string, (bench: PbftTestBench) => unknown, (bench: PbftTestBench) => unknown]>([
    ['a pre-prepare', () => null, (bench) => bench.prePrepare(0, 1, batch(1))],
    [
      'a prepared slot',
      (bench) => bench.prePrepare(0, 1, batch(1)),
      (bench) => bench.prepare([2], 0, 1, batch(1)),
    ],
    ['an executed slot', () => null, (bench) => bench.decide(1, batch(1))],
    [
      'a pre-prepare after an executed slot',
      (bench) => bench.decide(1, batch(1)),
      (bench) => bench.prePrepare(0, 2, batch(2)),
    ],
  ])(
    'asks nobody after %s, and only repeats the request that is left out',
    (_what, before, progress) => {
      const bench = new PbftTestBench();
      bench.request(9);
      before(bench);
      bench.timeout('status');
      progress(bench);
      const effects = bench.timeout('status');
      expect([sendLines(effects), timerLines('status', effects)]).toEqual([
        ['REQUEST to 0'],
        ['150'],
      ]);
    },
  );

  test('is short again when another replica gets further, and only then', () => {
    const bench = new PbftTestBench();
    bench.request(1);
    expect(timerLines('status', bench.receive(statusMessage({ executed: 1 })))).toEqual([]);
    bench.timeout('status');
    expect(timerLines('status', bench.receive(statusMessage({ view: 1, executed: 1 })))).toEqual(
      [],
    );
    expect(timerLines('status', bench.receive(statusMessage({ view: 1, executed: 2 })))).toEqual([
      '150',
    ]);
  });
});

describe('without progress a replica', () => {
  test.each<[string, (bench: PbftTestBench) => unknown, string[]]>([
    ['a request waits', (bench) => bench.request(2), [toAll, 'REQUEST to 0']],
    ['it has a vote for a later slot', (bench) => bench.commit([2], 0, 2, batch(2)), [toAll]],
    ['another prepares in a later view', (bench) => bench.prepare([3], 2, 1, batch(1)), [toAll]],
    ['another commits in a later view', (bench) => bench.commit([3], 2, 1, batch(1)), [toAll]],
    [
      'a later checkpoint is proven',
      (bench) => checkpointProof(16).map((one) => bench.receive(messageWith(one))),
      [toAll, 'FETCH-DECIDED to 2'],
    ],
    ['it changes the view', benchInViewChange, [toAll]],
  ])('asks all if %s', (_what, act, expected) => {
    const bench = level();
    act(bench);
    expect(whenStill(bench)).toEqual(expected);
  });

  test('asks all while it changes the view, although no request waits', () => {
    const bench = new PbftTestBench();
    for (const i of [2, 3]) bench.receive(messageWith(viewChange(r(i), 2)));
    expect(whenStill(bench)).toContain(toAll);
  });

  test('asks all again for a missing batch', () => {
    const bench = benchInView(2, { prepared: [certificate(0, 1, batch(1))] });
    expect(whenStill(bench)).toEqual([toAll, 'FETCH-BATCH to 0 2 3']);
  });

  test('that lacks nothing asks only those that are behind it, by slot or by view', () => {
    const bench = new PbftTestBench();
    bench.decide(1, batch(1));
    expect(whenStill(bench)).toEqual(['STATUS to 0']);
    benchInView(2, {}, bench);
    bench.receive(statusMessage({ view: 2, executed: 1 }), r(0));
    bench.receive(statusMessage({ view: 3 }), r(2));
    const effects = [...bench.timeout('status'), ...bench.timeout('status')];
    expect(sendLines(effects)[0]).toBe('STATUS to 3');
    expect(sentOfType(effects, 'STATUS')[0]?.reply).toBe(false);
  });
});

describe('[P22] during a view change', () => {
  function changing(): PbftTestBench {
    const bench = new PbftTestBench();
    for (const i of [2, 3]) bench.receive(messageWith(viewChange(r(i), 2)));
    return bench;
  }

  test('a replica repeats its VIEW-CHANGE only to one that lacks it', () => {
    const answerTo = (viewChanges: number[]) =>
      sendLines(changing().receive(statusMessage({ view: 2, active: false, viewChanges })));
    expect([answerTo([2, 3]), answerTo([1, 3])]).toEqual([['VIEW-CHANGE to 3'], []]);
  });

  test('it does not ask while view changes are arriving, and then names those that it has', () => {
    const bench = changing();
    bench.timeout('status');
    bench.receive(messageWith(viewChange(r(0), 2)));
    expect(sendLines(bench.timeout('status'))).toEqual([]);
    expect(sentOfType(bench.timeout('status'), 'STATUS')).toMatchObject([
      { viewChanges: [0, 1, 2, 3] },
    ]);
  });
});

test('[K9] a position moves only forward, and only for another voter', () => {
  const bench = new PbftTestBench();
  const told = [
    [0, 5],
    [1, 2],
    [0, 9],
    [1, 1],
    [1, 3],
  ].map(([view = 0, executed = 0]) => {
    for (const from of [1, 3, 9]) bench.receive(statusMessage({ view, executed }), r(from));
    return bench.state.peerProgress.get(r(3))?.slot;
  });
  expect([told, bench.state.peerProgress.size]).toEqual([[5, 2, 2, 2, 3], 1]);
  bench.receive(messageWith(viewChange(r(0), 4)), r(2));
  expect(bench.state.peerProgress.get(r(0))).toEqual({ view: 4, slot: 0 });
});

test('an unverified message counts for nothing; a CHECKPOINT shows how far its sender is', () => {
  const bench = new PbftTestBench();
  bench.step({
    type: 'unverified',
    from: r(3),
    message: messageWith(checkpoint(r(3), 16, unknownDigest)),
  });
  expect([[...bench.state.peerCheckpoints], bench.state.peerProgress.size]).toEqual([
    [[r(3), 16]],
    0,
  ]);
});

describe('a STATUS', () => {
  /** Slot 1 is executed, slot 2 prepared, slot 3 accepted, and slot 4 has one vote. */
  function busy(): PbftTestBench {
    const bench = new PbftTestBench();
    bench.decide(1, batch(1));
    for (const n of [3, 2]) bench.prePrepare(0, n, batch(n));
    for (const n of [2, 4]) bench.prepare([2], 0, n, batch(n));
    return bench;
  }
  const answerOf = (bench: PbftTestBench, rest: Partial<Status>): string =>
    sendLines(bench.receive(statusMessage(rest)))
      .join(' ')
      .replaceAll(' to 3', '');

  test('names the slots that its sender has accepted and prepared, and gets a STATUS back only once', () => {
    const effects = busy().receive(statusMessage({ executed: 9, reply: false }));
    expect(sentOfType(effects, 'STATUS')).toEqual([
      statusMessage({ executed: 1, prePrepared: [2, 3], prepared: [2] }),
    ]);
  });

  test('does not name a slot as prepared that prepared in an earlier view', () => {
    const bench = benchInView(
      2,
      { prepared: [1, 2].map((n) => certificate(0, n, batch(n))) },
      busy(),
    );
    const [own] = sentOfType(bench.receive(statusMessage({ reply: false })), 'STATUS');
    expect(own).toMatchObject({ view: 2, prePrepared: [2], prepared: [] });
  });

  test.each<[Partial<Status>, string]>([
    [{}, 'DECIDED PRE-PREPARE PREPARE COMMIT PRE-PREPARE PREPARE'],
    [{ executed: 1, prePrepared: [2, 3], prepared: [2] }, 'COMMIT PREPARE'],
    [{ executed: 3 }, ''],
    [{ view: 1 }, 'DECIDED'],
    [{ active: false }, 'DECIDED'],
  ])('with %j brings what its sender lacks: %s', (rest, expected) => {
    expect(answerOf(busy(), rest)).toBe(expected);
  });

  test.each<[Partial<Status>, string, string]>([
    [{ view: 0 }, 'VIEW-CHANGE', 'NEW-VIEW'],
    [{ view: 1, active: false }, 'VIEW-CHANGE', 'NEW-VIEW'],
    [{ view: 1 }, '', 'NEW-VIEW'],
    [{ view: 2, active: false }, '', 'NEW-VIEW'],
    [{ view: 2 }, '', ''],
    [{ view: 3, active: false }, '', ''],
  ])(
    'with %j brings “%s” of a replica that asks for view 1, and “%s” of one in view 2',
    (rest, asking, entered) => {
      const bench = new PbftTestBench();
      bench.prePrepare(0, 1, batch(1));
      expect([answerOf(benchInViewChange(bench), rest), answerOf(benchInView(2), rest)]).toEqual([
        asking,
        entered,
      ]);
    },
  );

  test('brings the proof of a later checkpoint, unless its slots must be fetched', () => {
    expect(answerOf(benchStableAtTwo(), { executed: 2 })).toBe('STABLE');
    expect(answerOf(benchStableAtTwo(), {})).toBe('AHEAD');
  });

  test('brings no pre-prepare whose batch is missing', () => {
    expect(answerOf(benchInView(2, { prepared: [certificate(0, 1, batch(1))] }), { view: 2 })).toBe(
      '',
    );
  });

  test('[K11] [K24] brings no large decisions, and little more than one message of other batches', () => {
    const bench = new PbftTestBench();
    const texts = (n: number) =>
      [0, 1, 2, 3].map((i) => signedRequest(4 * n + i, put('k', 'x'.repeat(16_000))));
    for (const n of [1, 2, 3, 4]) bench.decide(n, texts(n));
    expect(answerOf(bench, {})).toBe('AHEAD');
    for (const n of [6, 7, 8, 9]) bench.decide(n, texts(n));
    expect(answerOf(bench, { executed: 4 })).toBe('DECIDED DECIDED DECIDED PROBE');
  });

  test.each([
    ['first', []],
    ['later', ['STATUS to 3']],
  ] as const)(
    '[K24] brings a large answer again only after the %s probe has returned',
    (tag, asked) => {
      const bench = new PbftTestBench();
      bench.decide(2, [signedRequest(1, put('k', 'x'.repeat(16_000)))]);
      const answer = () => sendLines(bench.receive(statusMessage({ reply: true }), r(3)));
      const whole = ['DECIDED to 3', 'PROBE to 3'];
      expect([answer(), answer(), answer()]).toEqual([whole, ['PROBE to 3'], []]);
      expect(sendLines(bench.receive({ type: 'PROBE', tag, isReply: true }, r(3)))).toEqual(asked);
      expect(answer()).toEqual(whole);
    },
  );
});

describe('[K13] after a sleep a replica', () => {
  const wake = (bench: PbftTestBench) => bench.step({ type: 'wake', elapsedTicks: 9_000 });

  test('asks all, forwards its requests again, and sets its timers again', () => {
    const bench = new PbftTestBench();
    bench.request(1);
    const effects = wake(bench);
    expect(sendLines(effects)).toEqual([toAll, 'REQUEST to 0']);
    expect(['request', 'status', 'new view'].map((name) => timerLines(name, effects))).toEqual([
      ['300 to 600'],
      ['150'],
      [],
    ]);
    expect(sentOfType(effects, 'STATUS')[0]?.reply).toBe(false);
  });

  test('waits for the NEW-VIEW again', () => {
    const bench = new PbftTestBench();
    for (const i of [2, 3]) bench.receive(messageWith(viewChange(r(i), 2)));
    expect(timerLines('new view', wake(bench))).toEqual(['300 to 600']);
  });
});

test('a replica that stopped signing cancels its timers, and no event brings a message or a timer', () => {
  const bench = new PbftTestBench(narrowWindowOptions);
  bench.request(9);
  for (const n of [1, 2]) bench.decide(n, batch(n));
  expect(
    timerLines('request', bench.receive({ type: 'STABLE', checkpoints: checkpointProof(2) })),
  ).toEqual(['cancelled']);
  const late = {
    type: 'unverified',
    from: r(3),
    message: messageWith(checkpoint(r(3), 16, unknownDigest)),
  } as const;
  const effects = [
    bench.timeout('status'),
    bench.step({ type: 'wake', elapsedTicks: 1 }),
    bench.receive(statusMessage()),
    bench.step(late),
  ];
  expect([effects.flat(), bench.state.peerCheckpoints.has(r(3))]).toEqual([[], false]);
  expect(
    stoppedBench()
      .request(5)
      .map(({ type }) => type),
  ).toEqual(['note', 'reply']);
});
