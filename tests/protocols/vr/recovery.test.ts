/** Starts, restarts and sleeps of one VR replica, with and without a disk. */
import { describe, expect, test } from 'vitest';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { r, request } from '../fixtures/ids.ts';
import { logOnDisk, part } from '../fixtures/log-desk.ts';
import {
  backup,
  changing,
  entered,
  getState,
  heartbeat,
  newState,
  offer,
  ok,
  prepare,
  primary,
  recovering,
  recovery,
  response,
  started,
  startView,
  askingFor,
} from './desk.ts';

describe('with a disk', () => {
  test.each([
    [0, 'leader'],
    [1, 'backup'],
  ])('at the first start, seat %i writes view 0 and is its %s', (self, name) => {
    const desk = started({ self });
    expect(desk.written).toEqual({ view: [0, 0] });
    expect(desk.state).toMatchObject({ role: { name }, leaderId: r(0) });
    expect(desk.born.notes).toEqual([]);
  });

  test('[VR20] a backup goes on in its view with its log', () => {
    const desk = backup(0, 4, [1, 4]);
    expect(desk.born).toMatchObject({ order: [], notes: [{ note: 'recovered', view: 4, op: 2 }] });
    expect(desk.state).toMatchObject({ currentTerm: 4, lastNormal: 4, leaderId: r(1) });
    expect(desk.terms).toEqual([1, 4]);
  });

  test('[VR20] a primary changes to the next view', () => {
    const { born } = backup(1, 4);
    expect(born.notes[1]).toMatchObject({ view: 5, reason: 'restarted' });
    expect(born.order).toEqual(['persist', 'StartViewChange', 'DoViewChange']);
  });

  test('[VR21] a view change goes on with the old label', () => {
    const { born } = changing(0, [4, 2]);
    expect(born.notes[1]).toMatchObject({ view: 4, reason: 'goes-on' });
    expect(born.sent).toMatchObject([entered(4), { type: 'DoViewChange', view: 4, lastNormal: 2 }]);
  });

  test.each<[string, Record<string, Json>]>([
    ['view', logOnDisk([0])],
    ['view', { view: [1, 2] }],
    ['view', { view: [1, 1, 1] }],
    ['view', { view: [1, -1] }],
    ['term of entry 1', { view: [1, 1], ...logOnDisk([2]) }],
  ])('a replica stops if its %s is damaged: %j', (what, disk) => {
    const desk = started({ self: 0, disk });
    expect(desk.summary.assumptionBroken).toMatch(new RegExp(`: ${what}$`));
    expect(desk.born.sent).toEqual([]);
    expect(desk.request(request(1)).replies).toMatchObject([{ reason: 'stopped-voting' }]);
    expect(desk.query().replies).toMatchObject([{ reason: 'stopped-voting' }]);
  });

  test('[K13] after a sleep it sets its timers again, and goes on with its transfer', () => {
    const wake = { type: 'wake', elapsedTicks: 1_000 } as const;
    expect(primary().step(wake).armed).toEqual(['heartbeat', 'check quorum']);
    const desk = backup(0, 1);
    expect(desk.step(wake).armed).toEqual(['patience']);
    desk.receive(1, prepare(1, 2));
    desk.step(wake);
    expect(desk.timeout('repeat').sent).toMatchObject([getState(1, 0)]);
  });
});

describe('without a disk', () => {
  test('[VR16] it asks all others, again and again, and takes part in nothing', () => {
    const desk = recovering(0);
    const asks = [{ ...recovery(2, [2, 0, 0]), to: [1, 2] }];
    expect(desk.born).toMatchObject({ sent: asks, notes: [{ note: 'recoveryStarted' }] });
    expect(desk.timeout('repeat').sent).toEqual(asks);
    const all = [
      prepare(1, 1),
      heartbeat(1, 0),
      startView(1, part(0, [])),
      entered(1),
      askingFor(1),
    ];
    for (const message of [...all, offer(3, 0, part(0, [])), getState(0, 0), recovery(1)]) {
      desk.ignores(1, message);
    }
    expect(desk.summary).toMatchObject({ isRecovering: true, leader: null });
  });

  test('[VR17] a backup answers with its view, the primary also with its log, and others not at all', () => {
    expect(backup(2, 1, [0]).receive(0, recovery(7, [7])).sent).toEqual([
      { ...response(1, null, 7, [7, 0, 1]), to: [0] },
    ]);
    expect(primary([0]).receive(0, recovery(7)).sent).toMatchObject([
      { view: 1, log: part(0, [0]) },
    ]);
    changing(2, [1, 0]).ignores(0, recovery(7));
  });

  test('[VR18] it takes the log of the primary after a majority of answers, and writes nothing', () => {
    const desk = recovering(0);
    expect(desk.receive(1, response(1, part(0, [0, 1], { commit: 1 }))).order).toEqual([]);
    expect(desk.timeout('patience').order).toEqual([]);
    const did = desk.receive(2, response(0));
    expect(did).toMatchObject({ order: ['PrepareOk'], sent: [{ ...ok(1, 2), to: [1] }] });
    expect(did.notes).toEqual([{ note: 'memoryRecovered', view: 1, primary: r(1) }]);
    expect(desk.state).toMatchObject({ lastNormal: 1, lastApplied: 1, leaderId: r(1) });
    desk.ignores(1, response(4, part(0, [])));
  });

  test.each([
    ['the primary of the highest view has not answered', response(1, part(0, [])), response(3)],
    ['it has answered for an earlier view', response(1, part(0, [])), response(4)],
    ['it has sent no log', response(1), response(1)],
    ['an answer is for an earlier life', response(1, part(0, [])), response(1, null, 1)],
  ])('[VR18] it waits if %s', (_, first, second) => {
    const desk = recovering(0);
    desk.receive(1, first);
    expect(desk.receive(2, second).order).toEqual([]);
    expect(desk.state).toMatchObject({ role: { name: 'recovering' }, currentTerm: 0 });
  });

  test('[VR16] [VR18] it fetches the rest of the log, and begins again if the primary falls silent', () => {
    const desk = recovering(0);
    desk.receive(2, response(1));
    expect(desk.receive(1, response(1, part(2, [], { last: 3 }))).sent).toMatchObject([
      getState(1, 0),
    ]);
    expect(desk.receive(1, newState(1, part(0, [1], { last: 3 }))).armed).toEqual([
      'patience',
      'repeat',
    ]);
    desk.ignores(2, response(2, part(0, [])));
    expect(desk.timeout('patience').sent).toMatchObject([{ type: 'Recovery' }]);
    expect(desk.receive(1, response(1, part(0, []))).order).toEqual([]);
  });
});

describe('former lives', () => {
  const ignored = (seat: number) => [{ note: 'formerLifeIgnored', of: r(seat) }];
  const empty = part(0, []);

  test('[VR19] an offer is dropped when another reveals that its sender has restarted', () => {
    const desk = changing(1, [1, 0], [], 5);
    desk.receive(2, offer(1, 0, empty, [0, 0, 1, 0, 0]));
    const did = desk.receive(3, offer(1, 0, empty, [5, 9, 2, 1, 0]));
    expect(did).toMatchObject({ order: [], notes: ignored(2) });
    expect(desk.state.lives).toEqual([5, 1, 2, 1, 0]);
    expect(desk.receive(2, offer(1, 0, empty, [0, 0, 1, 0, 0]))).toMatchObject({
      order: [],
      notes: ignored(2),
    });
    expect(desk.receive(2, offer(1, 0, empty, [0, 0, 2, 0, 0])).order).toContain('StartView');
  });

  test('[VR19] so is the answer to a recovery', () => {
    const desk = recovering(0);
    desk.receive(2, response(1, null, 2, [2, 0, 1]));
    expect(desk.receive(1, response(1, empty, 2, [2, 1, 2]))).toMatchObject({
      order: [],
      notes: ignored(2),
    });
  });
});
