/** Starts, restarts and sleeps of one VR replica, with and without a disk. */
import { describe, expect, test } from 'vitest';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { r, request } from '../fixtures/ids.ts';
import { logOnDisk, catchUpPart } from '../fixtures/log-test-bench.ts';
import {
  backupBench,
  viewChangeBench,
  enteredViewChange,
  getState,
  heartbeat,
  newState,
  doViewChange,
  prepareOk,
  prepare,
  primaryBench,
  recoveringBench,
  recovery,
  recoveryResponse,
  startBench,
  startView,
  startViewChange,
} from './test-bench.ts';

describe('with a disk', () => {
  test.each([
    [0, 'leader'],
    [1, 'backup'],
  ])('at the first start, seat %i writes view 0 and is its %s', (self, name) => {
    const bench = startBench({ self });
    expect(bench.written).toEqual({ view: [0, 0] });
    expect(bench.state).toMatchObject({ role: { name }, leaderId: r(0) });
    expect(bench.startEffects.notes).toEqual([]);
  });

  test('[VR20] a backup goes on in its view with its log', () => {
    const bench = backupBench(0, 4, [1, 4]);
    expect(bench.startEffects).toMatchObject({
      order: [],
      notes: [{ note: 'recovered', view: 4, op: 2 }],
    });
    expect(bench.state).toMatchObject({ currentTerm: 4, lastNormalView: 4, leaderId: r(1) });
    expect(bench.terms).toEqual([1, 4]);
  });

  test('[VR20] a primary changes to the next view', () => {
    const { startEffects } = backupBench(1, 4);
    expect(startEffects.notes[1]).toMatchObject({ view: 5, reason: 'restarted' });
    expect(startEffects.order).toEqual(['persist', 'StartViewChange', 'DoViewChange']);
  });

  test('[VR21] a view change goes on with the old label', () => {
    const { startEffects } = viewChangeBench(0, [4, 2]);
    expect(startEffects.notes[1]).toMatchObject({ view: 4, reason: 'goes-on' });
    expect(startEffects.sent).toMatchObject([
      enteredViewChange(4),
      { type: 'DoViewChange', view: 4, lastNormal: 2 },
    ]);
  });

  test.each<[string, Record<string, Json>]>([
    ['view', logOnDisk([0])],
    ['view', { view: [1, 2] }],
    ['view', { view: [1, 1, 1] }],
    ['view', { view: [1, -1] }],
    ['term of entry 1', { view: [1, 1], ...logOnDisk([2]) }],
  ])('a replica stops if its %s is damaged: %j', (what, disk) => {
    const bench = startBench({ self: 0, disk });
    expect(bench.summary.assumptionBroken).toMatch(new RegExp(`: ${what}$`));
    expect(bench.startEffects.sent).toEqual([]);
    expect(bench.request(request(1)).replies).toMatchObject([{ reason: 'stopped-voting' }]);
    expect(bench.query().replies).toMatchObject([{ reason: 'stopped-voting' }]);
  });

  test('[K13] after a sleep it sets its timers again, and goes on with its transfer', () => {
    const wake = { type: 'wake', elapsedTicks: 1_000 } as const;
    expect(primaryBench().step(wake).armed).toEqual(['heartbeat', 'check quorum']);
    const bench = backupBench(0, 1);
    expect(bench.step(wake).armed).toEqual(['patience']);
    bench.receive(1, prepare(1, 2));
    bench.step(wake);
    expect(bench.timeout('repeat').sent).toMatchObject([getState(1, 0, 2_000)]);
  });
});

describe('without a disk', () => {
  test('[VR16] it asks all others, again and again, and takes part in nothing', () => {
    const bench = recoveringBench(0);
    const asks = [{ ...recovery(2, [2, 0, 0]), to: [1, 2] }];
    expect(bench.startEffects).toMatchObject({ sent: asks, notes: [{ note: 'recoveryStarted' }] });
    expect(bench.timeout('repeat').sent).toEqual(asks);
    const all = [
      prepare(1, 1),
      heartbeat(1, 0),
      startView(1, catchUpPart(0, [])),
      enteredViewChange(1),
      startViewChange(1),
    ];
    for (const message of [
      ...all,
      doViewChange(3, 0, catchUpPart(0, [])),
      getState(0, 0),
      recovery(1),
    ]) {
      bench.ignores(1, message);
    }
    expect(bench.summary).toMatchObject({ isRecovering: true, leader: null });
  });

  test('[VR17] a backup answers with its view, the primary also with its log, and others not at all', () => {
    expect(backupBench(2, 1, [0]).receive(0, recovery(7, [7])).sent).toEqual([
      { ...recoveryResponse(1, null, 7, [7, 0, 1]), to: [0] },
    ]);
    expect(primaryBench([0]).receive(0, recovery(7)).sent).toMatchObject([
      { view: 1, log: catchUpPart(0, [0]) },
    ]);
    viewChangeBench(2, [1, 0]).ignores(0, recovery(7));
  });

  test('[VR18] it takes the log of the primary after a majority of answers, and writes nothing', () => {
    const bench = recoveringBench(0);
    expect(
      bench.receive(1, recoveryResponse(1, catchUpPart(0, [0, 1], { commit: 1 }))).order,
    ).toEqual([]);
    expect(bench.timeout('patience').order).toEqual([]);
    const result = bench.receive(2, recoveryResponse(0));
    expect(result).toMatchObject({ order: ['PrepareOk'], sent: [{ ...prepareOk(1, 2), to: [1] }] });
    expect(result.notes).toEqual([{ note: 'memoryRecovered', view: 1, primary: r(1) }]);
    expect(bench.state).toMatchObject({ lastNormalView: 1, lastApplied: 1, leaderId: r(1) });
    bench.ignores(1, recoveryResponse(4, catchUpPart(0, [])));
  });

  test.each([
    [
      'the primary of the highest view has not answered',
      recoveryResponse(1, catchUpPart(0, [])),
      recoveryResponse(3),
    ],
    [
      'it has answered for an earlier view',
      recoveryResponse(1, catchUpPart(0, [])),
      recoveryResponse(4),
    ],
    ['it has sent no log', recoveryResponse(1), recoveryResponse(1)],
    [
      'an answer is for an earlier incarnation',
      recoveryResponse(1, catchUpPart(0, [])),
      recoveryResponse(1, null, 1),
    ],
  ])('[VR18] it waits if %s', (_, first, second) => {
    const bench = recoveringBench(0);
    bench.receive(1, first);
    expect(bench.receive(2, second).order).toEqual([]);
    expect(bench.state).toMatchObject({ role: { name: 'recovering' }, currentTerm: 0 });
  });

  test('[VR16] [VR18] it fetches the rest of the log, and begins again if the primary falls silent', () => {
    const bench = recoveringBench(0);
    bench.receive(2, recoveryResponse(1));
    expect(
      bench.receive(1, recoveryResponse(1, catchUpPart(2, [], { last: 3 }))).sent,
    ).toMatchObject([getState(1, 0)]);
    expect(bench.receive(1, newState(1, catchUpPart(0, [1], { last: 3 }))).armed).toEqual([
      'patience',
      'repeat',
    ]);
    bench.ignores(2, recoveryResponse(2, catchUpPart(0, [])));
    expect(bench.timeout('patience').sent).toMatchObject([{ type: 'Recovery' }]);
    expect(bench.receive(1, recoveryResponse(1, catchUpPart(0, []))).order).toEqual([]);
  });
});

describe('former incarnations', () => {
  const ignored = (seat: number) => [{ note: 'formerLifeIgnored', of: r(seat) }];
  const empty = catchUpPart(0, []);

  test('[VR19] an offer is dropped when another reveals that its sender has restarted', () => {
    const bench = viewChangeBench(1, [1, 0], [], 5);
    bench.receive(2, doViewChange(1, 0, empty, [0, 0, 1, 0, 0]));
    const result = bench.receive(3, doViewChange(1, 0, empty, [5, 9, 2, 1, 0]));
    expect(result).toMatchObject({ order: [], notes: ignored(2) });
    expect(bench.state.incarnations).toEqual([5, 1, 2, 1, 0]);
    expect(bench.receive(2, doViewChange(1, 0, empty, [0, 0, 1, 0, 0]))).toMatchObject({
      order: [],
      notes: ignored(2),
    });
    expect(bench.receive(2, doViewChange(1, 0, empty, [0, 0, 2, 0, 0])).order).toContain(
      'StartView',
    );
  });

  test('[VR19] so is the answer to a recovery', () => {
    const bench = recoveringBench(0);
    bench.receive(2, recoveryResponse(1, null, 2, [2, 0, 1]));
    expect(bench.receive(1, recoveryResponse(1, empty, 2, [2, 1, 2]))).toMatchObject({
      order: [],
      notes: ignored(2),
    });
  });
});
