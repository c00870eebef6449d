/** View changes and state transfer of VR, one replica at a time. */
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { OperatorRequest } from '#protocols/shared/contract/replica.ts';
import { logKey } from '#protocols/shared/log/durable.ts';
import { LogTestBench, catchUpPart, snapshotPart } from '../fixtures/log-test-bench.ts';
import { vr } from '#protocols/vr/protocol.ts';
import { vrHarness } from '#protocols/vr/faults/index.ts';
import { anySize } from '../fixtures/answer-sizes.ts';
import { put, r, request } from '../fixtures/ids.ts';
import {
  backupBench,
  viewChangeBench,
  type VrTestBench,
  enteredViewChange,
  getState,
  heartbeat,
  newState,
  doViewChange,
  prepareOk,
  prepare,
  primaryBench,
  startBench,
  startView,
  startViewChange,
} from './test-bench.ts';

const changes = (view: number, reason: string) => ({
  note: 'viewChangeStarted',
  view,
  primary: r(view % 3),
  reason,
});

describe('leaving a view', () => {
  test('[VR12] a backup that hears no primary asks for the next view, again and again, and stays', () => {
    const bench = backupBench(0, 1);
    expect(bench.timers).toEqual({ patience: [300, 600] });
    const result = bench.timeout('patience');
    expect(result).toMatchObject({
      order: ['StartViewChange'],
      notes: [{ note: 'viewWanted', view: 2 }],
    });
    expect(bench.timeout('patience')).toMatchObject({
      sent: [{ ...startViewChange(2), to: [1, 2] }],
      notes: [],
    });
    expect(bench.state).toMatchObject({ currentTerm: 1, leaderId: null });
  });

  test('[VR12] others that ask for the next view do not move it before it asks too', () => {
    const bench = backupBench(0, 1, [1]);
    bench.receive(1, startViewChange(2));
    expect(bench.receive(2, startViewChange(2)).order).toEqual([]);
    const result = bench.timeout('patience');
    expect(result.order).toEqual(['StartViewChange', 'persist', 'DoViewChange']);
    expect(result.notes.at(-1)).toEqual(changes(2, 'majority'));
    expect(bench.disk.get('view')).toEqual([2, 1]);
  });

  test('[VR12] a message of its primary ends all requests for the next view', () => {
    const bench = backupBench(0, 1);
    bench.timeout('patience');
    bench.receive(1, heartbeat(1, 0));
    bench.receive(2, startViewChange(2));
    expect(bench.state).toMatchObject({ currentTerm: 1, leaderId: r(1) });
  });

  test.each([startViewChange(1), enteredViewChange(1), startViewChange(0), enteredViewChange(0)])(
    '[VR12] %j does not ask to leave view 1',
    (message) => {
      backupBench(0, 1).ignores(2, message);
    },
  );

  test.each([enteredViewChange(2), startViewChange(3)])(
    '[VR7] it follows a replica that says %j into view 2',
    (message) => {
      const bench = backupBench(0, 1, [1, 1]);
      bench.receive(1, heartbeat(1, 2, 1));
      const result = bench.receive(1, message);
      expect(result.order).toEqual(['persist', 'StartViewChange', 'DoViewChange']);
      expect(result.sent).toEqual([
        { ...enteredViewChange(2), to: [1, 2] },
        { ...doViewChange(2, 1, catchUpPart(1, [1], { commit: 1 }), [1, 0, 0]), to: [2] },
      ]);
      expect(result.notes).toEqual([changes(2, 'others-left')]);
      expect([...bench.state.nextViewVoters]).toEqual(message.entered ? [] : [r(1)]);
      expect(bench.timeout('repeat')).toMatchObject({ sent: result.sent, armed: ['repeat'] });
      bench.ignores(1, prepare(1, 3));
    },
  );

  test('[VR7] it says that it has entered a view, unless it has asked for just that one', () => {
    const bench = backupBench(0, 1);
    bench.timeout('patience');
    expect(bench.receive(1, enteredViewChange(5)).sent[0]).toMatchObject(enteredViewChange(5));
  });

  test('[K7] it does not count beyond the highest view', () => {
    const bench = backupBench(0, limits.integerMax - 2);
    bench.receive(1, enteredViewChange(limits.integerMax));
    expect(bench.timeout('patience').sent).toEqual([]);
    expect(backupBench(1, limits.integerMax).state.role.name).toBe('stopped');
    expect(backupBench(1, limits.integerMax - 1).timeout('patience').sent).toMatchObject([
      startViewChange(limits.integerMax),
    ]);
  });

  test.each([
    [2, 2],
    [0, 3],
  ])('a primary hands over to seat %i by changing to view %i', (to, view) => {
    const operation = { type: 'transferLeadership', to: r(to) } as const;
    expect(primaryBench().step({ type: 'operate', operation }).notes).toEqual([
      changes(view, 'hands-over'),
    ]);
  });

  test.each<[string, () => VrTestBench, OperatorRequest]>([
    ['not-leader', () => backupBench(0, 1), { type: 'transferLeadership', to: r(2) }],
    ['not-a-backup', primaryBench, { type: 'transferLeadership', to: r(1) }],
    ['not-a-backup', primaryBench, { type: 'transferLeadership', to: r(7) }],
    ['fixed-seats', primaryBench, { type: 'toss' }],
  ])('an operation is refused: %s', (reason, bench, operation) => {
    const result = bench().step({ type: 'operate', operation });
    expect(result).toMatchObject({
      order: [],
      notes: [{ note: 'operationRefused', operation: operation.type, reason }],
    });
  });
});

describe('patience', () => {
  test('[VR11] silent primaries get the shortest timeout, however many follow each other', () => {
    const bench = backupBench(8, 0, [], 9);
    for (const view of [1, 2, 3, 4]) {
      bench.receive(7, enteredViewChange(view));
      expect(bench.timers).toEqual({ patience: [300, 300], repeat: [150, 150] });
    }
    bench.receive(5, enteredViewChange(5));
    expect(bench.timers['patience']).toEqual([300, 600]);
  });

  test('[VR11] each primary that was heard and too slow doubles it, at most twice, until a view starts', () => {
    const bench = backupBench(8, 0, [], 9);
    const waits = [1, 2, 3, 4].map((view) => {
      bench.receive(view, enteredViewChange(view));
      return bench.timers['patience'];
    });
    expect(waits).toEqual([
      [300, 600],
      [600, 1_200],
      [1_200, 2_400],
      [1_200, 2_400],
    ]);
    bench.receive(4, startView(4, catchUpPart(0, [])));
    expect(bench.timers).toEqual({ patience: [300, 600] });
  });

  test.each<[string, [number, Parameters<VrTestBench['receive']>[1]][], number]>([
    [
      'has asked for the view before',
      [
        [1, startViewChange(1)],
        [3, enteredViewChange(1)],
      ],
      600,
    ],
    [
      'asks for the view afterwards',
      [
        [3, enteredViewChange(1)],
        [1, startViewChange(1)],
      ],
      600,
    ],
    ['has started the view', [[1, heartbeat(1, 1)]], 600],
    [
      'has asked for an earlier view',
      [
        [2, startViewChange(1)],
        [3, enteredViewChange(2)],
      ],
      300,
    ],
    [
      'speaks of an earlier view',
      [
        [3, enteredViewChange(2)],
        [2, enteredViewChange(1)],
      ],
      300,
    ],
  ])('[VR11] a primary that %s', (_, messages, ticksMax) => {
    const bench = backupBench(4, 0, [], 5);
    for (const [from, message] of messages) bench.receive(from, message);
    expect(bench.timers['patience']).toEqual([300, ticksMax]);
  });

  test('[VR11] a primary that repeats itself gets no more time, and a new primary has heard itself', () => {
    const bench = viewChangeBench(0, [1, 0]);
    bench.receive(1, enteredViewChange(1));
    bench.ignores(1, enteredViewChange(1));
    expect(viewChangeBench(1, [1, 0]).timers['patience']).toEqual([300, 600]);
  });
});

describe('the new primary', () => {
  test('[VR9] [VR10] writes the chosen log with its label, and then starts the view', () => {
    const bench = viewChangeBench(1, [4, 0], [0, 0, 0]);
    const result = bench.receive(2, doViewChange(4, 2, catchUpPart(0, [0, 2], { commit: 1 })));
    expect(result.order).toEqual(['persist', 'StartView', 'PrepareOk']);
    expect(result.sent[0]).toEqual({
      ...startView(4, catchUpPart(0, [0, 2], { commit: 1 })),
      to: [0, 2],
    });
    expect(result.notes.at(-1)).toEqual({
      note: 'viewStarted',
      view: 4,
      offered: [r(2), r(1)],
      winner: r(2),
      op: 2,
    });
    expect(bench.disk.get('view')).toEqual([4, 4]);
    expect(bench.disk.has(logKey(3))).toBe(false);
    expect(bench.state).toMatchObject({ leaderId: r(1), lastApplied: 1 });
    expect(bench.step({ type: 'timeout', timer: 'patience' }).sent).toEqual([]);
  });

  test.each([
    ['a longer log with the same label', 2, [0, 0, 2], 2],
    ['an equal log', 2, [0, 0], 1],
    ['a shorter log with the same label', 2, [0], 1],
    ['a longer log with an older label', 0, [0, 0, 0], 1],
    ['a shorter log with a newer label', 3, [0], 2],
  ])('[VR9] compares its own log with %s', (_, label, terms, winner) => {
    const bench = viewChangeBench(1, [4, 2], [0, 0]);
    expect(
      bench.receive(2, doViewChange(4, label, catchUpPart(0, terms))).notes.at(-1),
    ).toMatchObject({
      winner: r(winner),
    });
    expect(bench.terms).toEqual(winner === 2 ? terms : [0, 0]);
  });

  test('[VR9] [K10] waits for a majority of replicas, not of messages', () => {
    const bench = viewChangeBench(1, [1, 0], [], 5);
    bench.receive(2, doViewChange(1, 0, catchUpPart(0, [])));
    expect(bench.receive(2, doViewChange(1, 0, catchUpPart(0, []))).order).toEqual([]);
    expect(bench.receive(3, doViewChange(1, 0, catchUpPart(0, []))).order).toContain('StartView');
  });

  test('[VR9] sends its log from the lowest commit number that it was offered', () => {
    const bench = backupBench(1, 0, [0, 0, 0]);
    bench.receive(0, heartbeat(0, 3, 2));
    const result = bench.receive(2, doViewChange(1, 0, catchUpPart(1, [0], { commit: 1 })));
    expect(result.notes[0]).toEqual(changes(1, 'others-left'));
    expect(result.sent).toContainEqual({
      ...startView(1, catchUpPart(1, [0, 0], { commit: 2 })),
      to: [0, 2],
    });
    expect(bench.step({ type: 'timeout', timer: 'commit news' }).sent).toEqual([]);
  });

  test('[VR9] fetches what the offer lacks, and a later offer does not change its choice', () => {
    const bench = viewChangeBench(1, [1, 0], [0]);
    const asked = bench.receive(2, doViewChange(1, 0, catchUpPart(2, [0], { commit: 2 })));
    expect(asked.sent).toEqual([{ ...getState(1, 1), to: [2] }]);
    expect(bench.timeout('repeat').sent).toEqual([{ ...getState(1, 1, 2_000), to: [2] }]);
    bench.timeout('patience');
    expect(bench.receive(0, doViewChange(1, 0, catchUpPart(0, [0, 0, 0, 0]))).order).toEqual([]);
    const result = bench.receive(2, newState(1, catchUpPart(1, [0, 0], { commit: 2 })));
    expect(result.notes).toMatchObject([{ offered: [r(2), r(1)], op: 3 }]);
  });

  test('[VR9] chooses again without a replica that does not answer, and never returns to it', () => {
    const bench = viewChangeBench(1, [1, 0]);
    const best = doViewChange(1, 0, catchUpPart(2, [0], { commit: 2 }));
    bench.receive(2, best);
    bench.receive(0, doViewChange(1, 0, catchUpPart(2, [], { commit: 2 })));
    expect(bench.timeout('repeat').sent).toEqual([{ ...getState(1, 0), to: [0] }]);
    bench.ignores(2, best);
    expect(bench.timeout('repeat').sent).toEqual([{ ...getState(1, 0, 2_000), to: [0] }]);
  });

  test('[VR9] takes a snapshot if the chosen log begins later, and sends only what follows it', () => {
    const bench = viewChangeBench(1, [1, 0]);
    bench.receive(2, doViewChange(1, 0, catchUpPart(5, [], { commit: 5 })));
    const result = bench.receive(2, newState(1, snapshotPart(5, 0)));
    expect(result.sent[0]).toMatchObject(startView(1, catchUpPart(5, [], { commit: 5 })));
  });

  test('[VR9] ignores an offer for an earlier view, for another primary, or after the start', () => {
    viewChangeBench(1, [4, 0]).ignores(2, doViewChange(1, 0, catchUpPart(0, [])));
    viewChangeBench(1, [1, 0]).ignores(0, doViewChange(2, 0, catchUpPart(0, [])));
    primaryBench().ignores(0, doViewChange(1, 0, catchUpPart(0, [0])));
  });
});

describe('joining a view', () => {
  test('[VR10] a backup writes the new log and its label at once, and then acknowledges', () => {
    const bench = viewChangeBench(0, [2, 1], [0, 1]);
    const result = bench.receive(2, startView(2, catchUpPart(0, [0], { commit: 1 })));
    expect(result).toMatchObject({
      order: ['persist', 'PrepareOk'],
      sent: [{ ...prepareOk(2, 1), to: [2] }],
    });
    expect(result.notes.at(-1)).toEqual({ note: 'viewJoined', view: 2, primary: r(2) });
    expect([...bench.disk.keys()]).toEqual(['view', logKey(1)]);
    expect(bench.disk.get('view')).toEqual([2, 2]);
    expect(bench.state).toMatchObject({ leaderId: r(2), lastApplied: 1 });
  });

  test.each([prepare(2, 3), heartbeat(2, 2, 2), startView(2, catchUpPart(1, [2]))])(
    '[VR14] after a $type it keeps log and label, and asks for all after its commit number',
    (message) => {
      const bench = backupBench(0, 1, [1, 1]);
      const result = bench.receive(2, message);
      expect(result).toMatchObject({
        order: ['persist', 'GetState'],
        sent: [{ ...getState(2, 0), to: [2] }],
      });
      const asks = { note: 'stateAsked', of: r(2), view: 2, reason: 'missed-start' };
      expect(result.notes).toEqual(message.type === 'StartView' ? [] : [asks]);
      expect(bench.disk.get('view')).toEqual([2, 1]);
      expect(bench.receive(2, message).sent).toEqual([]);
      expect(bench.state).toMatchObject({ commitIndex: 0, leaderId: null });
      expect(bench.terms).toEqual([1, 1]);
    },
  );

  test('[VR12] it stops fetching from a primary that it no longer hears', () => {
    const bench = backupBench(0, 1);
    bench.receive(1, prepare(1, 2));
    bench.timeout('patience');
    expect(bench.timeout('repeat').sent).toEqual([]);
  });

  test.each([
    ['lacks a committed operation', catchUpPart(0, [0])],
    ['is damaged', snapshotPart(9, 0, 'no snapshot')],
  ])('it stops for good if what it is given %s', (text, log) => {
    const bench = backupBench(0, 1, [0, 0]);
    bench.receive(1, heartbeat(1, 2, 2));
    const result = bench.receive(2, startView(2, log));
    expect(result).toMatchObject({
      sent: [],
      notes: [{ note: 'assumptionBroken', text: expect.stringContaining(text) }],
    });
    expect(bench.timers).toEqual({});
    for (const message of [
      heartbeat(2, 0),
      enteredViewChange(5),
      doViewChange(3, 0, log),
      getState(2, 0),
    ])
      bench.ignores(2, message);
    expect(bench.step({ type: 'timeout', timer: 'patience' }).sent).toEqual([]);
    expect(startBench({ self: 0, disk: bench.written }).summary).toMatchObject({
      role: 'stopped',
      assumptionBroken: expect.stringContaining(text),
    });
  });

  test('a log that ends with its last committed operation is enough', () => {
    const bench = backupBench(0, 1, [0, 0, 1]);
    bench.receive(1, heartbeat(1, 3, 2));
    expect(bench.receive(2, startView(2, catchUpPart(2, []))).sent).toMatchObject([
      prepareOk(2, 2),
    ]);
  });
});

describe('giving the log', () => {
  test('[VR15] a replica gives its log in its own view only, and while it changes only to the new primary', () => {
    const answer = { ...newState(1, catchUpPart(1, [0])), to: [2] };
    expect(primaryBench([0, 0]).receive(2, getState(1, 1)).sent).toEqual([answer]);
    expect(backupBench(0, 1, [0, 0]).receive(2, getState(1, 1)).sent).toEqual([answer]);
    expect(viewChangeBench(0, [1, 0], [0, 0]).receive(1, getState(1, 1)).sent).toEqual([
      { ...answer, to: [1] },
    ]);
    viewChangeBench(0, [1, 0]).ignores(2, getState(1, 0));
    primaryBench().ignores(2, getState(0, 0));
    primaryBench().ignores(2, getState(2, 0));
  });

  test.each(['timeout', 'wake'])(
    '[K11] repeated questions draw two full answers until a %s ends the period',
    (end) => {
      const bench = primaryBench();
      const long = put('x', 'x'.repeat(limits.valueCharactersMax));
      bench.request(...Array.from({ length: 10 }, (_, i) => request(i + 1, long)));
      // The primary orders the second half once the first has committed.
      bench.loopback();
      bench.receive(0, prepareOk(1, 5));
      const answers = () =>
        [0, 1, 0, 1, 0].flatMap((after) => bench.receive(2, getState(1, after, anySize)).sent)
          .length;
      expect(answers()).toBe(3);
      if (end === 'timeout') bench.timeout('loans');
      else bench.step({ type: 'wake', elapsedTicks: 1 });
      expect(answers()).toBe(2);
    },
  );

  test('it takes snapshots', () => {
    const bench = new LogTestBench(vr, { self: 1 }, (context) =>
      vrHarness.create(context, { every: 2, kept: 0 }),
    );
    bench.receive(0, prepare(0, 1, 3, 2));
    expect(bench.summary.snapshotIndex).toBe(2);
  });
});
