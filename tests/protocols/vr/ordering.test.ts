/** The normal case of VR, one replica at a time. */
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { logKey } from '#protocols/shared/log/durable.ts';
import { c, r, request } from '../fixtures/ids.ts';
import { catchUpPart } from '../fixtures/log-test-bench.ts';
import {
  backupBench,
  viewChangeBench,
  getState,
  heartbeat,
  newState,
  doViewChange,
  prepareOk,
  prepare,
  primaryBench,
  startBench,
  startView,
} from './test-bench.ts';

const forwarded = (...seqs: number[]) =>
  ({ type: 'ForwardRequests', requests: seqs.map((seq) => request(seq)) }) as const;

describe('a primary', () => {
  test('[VR2] sends an operation before it writes it, and counts itself only after the write', () => {
    const bench = primaryBench();
    const result = bench.request(request(101), request(102));
    expect(result.order).toEqual(['Prepare', 'persist', 'PrepareOk']);
    expect(result.sent).toEqual([
      { ...prepare(1, 1, 2), to: [0, 2] },
      { ...prepareOk(1, 2), to: [1] },
    ]);
    expect([...bench.disk.keys()]).toEqual(['view', logKey(1), logKey(2)]);
    bench.receive(0, prepareOk(1, 2));
    bench.receive(2, prepareOk(1, 2));
    expect(bench.state.commitIndex).toBe(0);
    expect(bench.loopback().replies).toMatchObject([
      { seq: 101, index: 1 },
      { seq: 102, index: 2 },
    ]);
  });

  test('cuts a long list of operations into several Prepares', () => {
    const most = limits.entriesPerAppendMax;
    const { sent } = primaryBench().request(
      ...Array.from({ length: most + 2 }, (_, i) => request(i + 1)),
    );
    expect(sent).toMatchObject([
      { op: most, entries: { length: most } },
      { op: most + 2, entries: { length: 2 } },
      prepareOk(1, most + 2),
    ]);
  });

  test('[VR4] commits what a majority has, and a late acknowledgement takes nothing back', () => {
    const bench = primaryBench([0, 0, 0]);
    expect(bench.state.commitIndex).toBe(0);
    expect(bench.receive(0, prepareOk(1, 2)).armed).toEqual([]);
    bench.receive(0, prepareOk(1, 1));
    expect(bench.summary).toMatchObject({ commitIndex: 2, match: { [r(0)]: 2, [r(2)]: 0 } });
  });

  test.each([
    ['of an earlier view', 0, prepareOk(0, 1)],
    ['of a later view', 0, prepareOk(4, 1)],
    ['of an operation that it does not have', 0, prepareOk(1, 2)],
    ['of a stranger', 7, prepareOk(1, 1)],
  ])('[VR1] ignores an acknowledgement %s', (_, from, message) => {
    primaryBench([0]).ignores(from, message);
  });

  test('[VR2] orders a request once, however often it comes, and answers it again after its execution', () => {
    const bench = primaryBench();
    bench.request(request(1), request(2));
    bench.loopback();
    expect(bench.receive(2, forwarded(1, 2)).sent).toEqual([]);
    bench.receive(0, prepareOk(1, 1));
    const done = { type: 'done', seq: 1, index: 1, leader: r(1) };
    expect(bench.receive(2, forwarded(1, 2)).sent).toMatchObject([
      { type: 'ForwardReplies', replies: [{ client: c(0), reply: done }], to: [2] },
    ]);
    expect(bench.terms).toEqual([1, 1]);
    bench.receive(0, prepareOk(1, 2));
    expect(bench.state.role).toMatchObject({ clientTable: { size: 0 } });
  });

  test('[VR6] answers each request of its inherited log where its client waits now', () => {
    const bench = primaryBench([0, 0, 0]);
    bench.receive(0, forwarded(3));
    bench.receive(2, forwarded(1));
    bench.receive(2, forwarded(2));
    expect(bench.terms).toEqual([0, 0, 0]);
    expect(bench.receive(0, prepareOk(1, 3)).sent).toMatchObject([
      { to: [2], replies: [{ reply: { seq: 1 } }, { reply: { seq: 2 } }] },
      { to: [0], replies: [{ reply: { seq: 3 } }] },
    ]);
  });

  test('[VR6] still knows a client’s later request when an earlier one is executed', () => {
    const bench = primaryBench([0, 0]);
    bench.receive(0, prepareOk(1, 1));
    expect(bench.receive(2, forwarded(2)).sent).toEqual([]);
  });

  test('commits an inherited entry that holds no request', () => {
    const bench = viewChangeBench(1, [1, 0]);
    bench.receive(
      2,
      doViewChange(1, 0, catchUpPart(0, [0], { entries: [{ kind: 'noop', term: 0 }] })),
    );
    bench.loopback();
    bench.receive(2, prepareOk(1, 1));
    expect(bench.state.lastApplied).toBe(1);
  });

  test('[VR5] announces a commit by itself only if no Prepare has carried it', () => {
    const bench = primaryBench([0]);
    bench.receive(0, prepareOk(1, 1));
    expect(bench.timers['commit news']).toEqual([2, 2]);
    expect(bench.timeout('commit news').sent).toEqual([{ ...heartbeat(1, 1, 1, 0), to: [0, 2] }]);
    expect(bench.step({ type: 'timeout', timer: 'commit news' }).sent).toEqual([]);
    expect(bench.receive(2, prepareOk(1, 1)).armed).toEqual([]);
    bench.request(request(7));
    bench.loopback();
    bench.receive(0, prepareOk(1, 2));
    expect(bench.request(request(8)).sent[0]).toMatchObject({ op: 3, commit: 2 });
    expect(bench.timeout('commit news').sent).toEqual([]);
  });

  test('[VR5] numbers its heartbeats', () => {
    const bench = primaryBench([0]);
    expect(bench.timers).toEqual({ heartbeat: [50, 50], 'check quorum': [600, 600] });
    for (const round of [1, 2]) {
      expect(bench.timeout('heartbeat').sent).toEqual([
        { ...heartbeat(1, 1, 0, round), to: [0, 2] },
      ]);
    }
  });

  test('answers a read once a majority has answered a heartbeat that it sent after the read', () => {
    const bench = primaryBench();
    bench.timeout('heartbeat');
    expect(bench.query().sent).toMatchObject([heartbeat(1, 0, 0, 2)]);
    expect(bench.receive(0, prepareOk(1, 0, 1)).replies).toEqual([]);
    expect(bench.receive(0, prepareOk(1, 0, 3)).replies).toEqual([]);
    expect(bench.receive(2, prepareOk(1, 0, 2)).replies).toMatchObject([{ type: 'read' }]);
    bench.receive(2, prepareOk(1, 0, 1));
    expect(bench.state.role).toMatchObject({ ackedRounds: [1, 2, 2] });
  });

  test('begins no read before the log that it started with is committed', () => {
    const bench = primaryBench([0, 0]);
    expect(bench.query().sent).toEqual([]);
    expect(bench.receive(0, prepareOk(1, 1)).sent).toEqual([]);
    expect(bench.receive(0, prepareOk(1, 2)).sent).toMatchObject([heartbeat(1, 2, 2, 1)]);
  });

  test.each([
    ['acknowledges', prepareOk(1, 0)],
    ['fetches its log', getState(1, 0)],
  ])('[VR12] stays while a backup %s, and leaves after a timeout without that', (_, message) => {
    const bench = primaryBench();
    bench.timeout('check quorum');
    const again = primaryBench();
    again.receive(0, message);
    expect(bench.state.currentTerm).toBe(2);
    expect(again.timeout('check quorum').sent).toEqual([]);
    again.receive(0, message);
    expect(again.timeout('check quorum').sent).toEqual([]);
    expect(again.timeout('check quorum').notes).toEqual([
      { note: 'viewChangeStarted', view: 2, primary: r(2), reason: 'quorum-lost' },
    ]);
  });

  test('takes no message from itself but its acknowledgement', () => {
    primaryBench().ignores(1, prepare(1, 1));
    viewChangeBench(1, [1, 0]).ignores(1, doViewChange(1, 0, catchUpPart(0, [0])));
  });

  test('alone, it commits after its write and sends nothing to others', () => {
    const bench = startBench({ self: 0, n: 1 });
    expect(bench.request(request(1)).sent).toEqual([{ ...prepareOk(0, 1), to: [0] }]);
    expect(bench.loopback().replies).toMatchObject([{ type: 'done' }]);
  });
});

describe('a backup', () => {
  test('[VR3] writes operations before it acknowledges them, and only those that it lacks', () => {
    const bench = backupBench(2, 1, [1]);
    const result = bench.receive(1, prepare(1, 1, 3, 2));
    expect(result).toMatchObject({
      order: ['persist', 'PrepareOk'],
      notes: [],
      armed: ['patience'],
    });
    expect(result.sent).toEqual([{ ...prepareOk(1, 3), to: [1] }]);
    expect(bench.state.log.entries).toEqual(prepare(1, 1, 3).entries);
    expect(bench.disk.has(logKey(3))).toBe(true);
    expect(bench.state.lastApplied).toBe(2);
  });

  test.each([1, 2])('[VR3] acknowledges its whole log again if operation %i comes again', (op) => {
    const result = backupBench(2, 1, [1, 1]).receive(1, prepare(1, op));
    expect(result).toMatchObject({ order: ['PrepareOk'], sent: [prepareOk(1, 2)] });
  });

  test.each([
    ['of an earlier view', 0, prepare(0, 1)],
    ['of another backup', 0, prepare(1, 1)],
    ['of a later view that the sender does not lead', 1, heartbeat(3, 0)],
    ['that starts an earlier view', 0, startView(0, catchUpPart(0, [0]))],
    ['that acknowledges', 0, prepareOk(1, 0)],
    ['with a log that it did not ask for', 1, newState(1, catchUpPart(0, [1]))],
  ])('[VR1] ignores a message %s', (_, from, message) => {
    backupBench(2, 1).ignores(from, message);
  });

  test('[VR5] returns the round of a heartbeat, and does not answer the news of a commit', () => {
    const bench = backupBench(2, 1, [1, 1]);
    expect(bench.receive(1, heartbeat(1, 2, 0, 1)).sent).toEqual([
      { ...prepareOk(1, 2, 1), to: [1] },
    ]);
    expect(bench.receive(1, heartbeat(1, 2, 1, 0)).sent).toEqual([]);
    expect(bench.state.lastApplied).toBe(1);
  });

  test('[VR5] commits up to the end of its log, and never less than before', () => {
    const bench = backupBench(2, 1, [1, 1]);
    bench.receive(1, heartbeat(1, 5, 5));
    bench.receive(1, heartbeat(1, 1, 1));
    expect(bench.state.commitIndex).toBe(2);
  });

  test.each([prepare(1, 3), heartbeat(1, 2, 0, 0)])(
    '[VR13] asks once for a gap that a $type shows',
    (message) => {
      const bench = backupBench(2, 1, [1]);
      const result = bench.receive(1, message);
      expect(result.sent).toEqual([{ ...getState(1, 1), to: [1] }]);
      expect(result.notes).toEqual([{ note: 'stateAsked', of: r(1), view: 1, reason: 'gap' }]);
      expect(bench.receive(1, message).sent).toEqual([]);
      expect(bench.timeout('repeat').sent).toEqual([{ ...getState(1, 1, 2_000), to: [1] }]);
      const filled = bench.receive(1, newState(1, catchUpPart(1, [1, 1], { commit: 2 })));
      expect(filled).toMatchObject({
        order: ['persist', 'PrepareOk'],
        notes: [],
        sent: [prepareOk(1, 3)],
      });
      expect(bench.state).toMatchObject({ commitIndex: 2, transfer: null });
      expect(Object.keys(bench.timers)).toEqual(['patience']);
    },
  );

  test('[VR13] needs to fetch only its gap, since it keeps the Prepares that follow it', () => {
    const bench = backupBench(2, 1);
    bench.receive(1, prepare(1, 2, 2));
    bench.receive(1, prepare(1, 4));
    expect(bench.receive(1, newState(1, catchUpPart(0, [1], { last: 3 }))).sent).toMatchObject([
      prepareOk(1, 4),
    ]);
    expect(bench.state.log.entries).toEqual(prepare(1, 1, 4).entries);
  });

  test('[VR13] keeps what it has acknowledged when the answer is shorter', () => {
    const bench = backupBench(2, 1);
    bench.receive(1, prepare(1, 2));
    bench.receive(1, prepare(1, 1, 3));
    expect(bench.receive(1, newState(1, catchUpPart(0, [1, 1]))).sent).toMatchObject([
      prepareOk(1, 3),
    ]);
  });

  test('[VR13] takes the answer only of the replica that it asked, in its view', () => {
    const bench = backupBench(2, 1);
    bench.receive(1, prepare(1, 2));
    bench.ignores(0, newState(1, catchUpPart(0, [1, 1])));
    bench.ignores(1, newState(4, catchUpPart(0, [1, 1])));
    bench.ignores(1, newState(0, catchUpPart(0, [0, 0])));
  });

  test('[K24] goes on with its copy if a part comes after it has given up on the primary', () => {
    const bench = backupBench(2, 1);
    bench.receive(1, heartbeat(1, 3, 0, 0));
    bench.receive(1, newState(1, catchUpPart(0, [1], { last: 3 })));
    bench.timeout('patience');
    expect(bench.timeout('repeat').sent).toEqual([]);
    bench.receive(1, newState(1, catchUpPart(1, [1, 1])));
    expect(bench.terms).toEqual([1, 1, 1]);
  });

  test('[VR13] asks for more after each useful part, and not after a repeated one', () => {
    const bench = backupBench(2, 1);
    bench.receive(1, prepare(1, 3));
    const first = newState(1, catchUpPart(0, [1], { last: 3 }));
    expect(bench.receive(1, first)).toMatchObject({
      sent: [getState(1, 1, 40_000)],
      armed: ['repeat'],
    });
    bench.ignores(1, first);
    expect(bench.terms).toEqual([]);
  });

  test('[VR10] does not take a late StartView of its view', () => {
    const bench = backupBench(2, 1, [1, 1]);
    expect(bench.receive(1, startView(1, catchUpPart(0, [])))).toMatchObject({
      order: [],
      notes: [],
    });
    expect(bench.terms).toEqual([1, 1]);
  });

  test('forwards the requests of its clients to its primary', () => {
    expect(backupBench(2, 1).request(request(1)).sent).toEqual([{ ...forwarded(1), to: [1] }]);
  });

  test.each(['heartbeat', 'commit news', 'check quorum', 'repeat'])(
    'has no use for the timer “%s”',
    (timer) => {
      expect(backupBench(2, 1).step({ type: 'timeout', timer })).toMatchObject({
        order: [],
        armed: [],
      });
    },
  );
});
