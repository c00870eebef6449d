/** View changes and state transfer of VR, one replica at a time. */
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { OperatorRequest } from '#protocols/shared/contract/replica.ts';
import { logKey } from '#protocols/shared/log/durable.ts';
import { LogDesk, part, snapshotPart } from '../fixtures/log-desk.ts';
import { vr } from '#protocols/vr/protocol.ts';
import { vrHarness } from '#protocols/vr/testing/index.ts';
import { put, r, request } from '../fixtures/ids.ts';
import {
  backup,
  changing,
  type Desk,
  entered,
  getState,
  heartbeat,
  newState,
  offer,
  ok,
  prepare,
  primary,
  started,
  startView,
  askingFor,
} from './desk.ts';

const changes = (view: number, reason: string) => ({
  note: 'viewChangeStarted',
  view,
  primary: r(view % 3),
  reason,
});

describe('leaving a view', () => {
  test('[VR12] a backup that hears no primary asks for the next view, again and again, and stays', () => {
    const desk = backup(0, 1);
    expect(desk.timers).toEqual({ patience: [300, 600] });
    const did = desk.timeout('patience');
    expect(did).toMatchObject({
      order: ['StartViewChange'],
      notes: [{ note: 'viewWanted', view: 2 }],
    });
    expect(desk.timeout('patience')).toMatchObject({
      sent: [{ ...askingFor(2), to: [1, 2] }],
      notes: [],
    });
    expect(desk.state).toMatchObject({ currentTerm: 1, leaderId: null });
  });

  test('[VR12] others that ask for the next view do not move it before it asks too', () => {
    const desk = backup(0, 1, [1]);
    desk.receive(1, askingFor(2));
    expect(desk.receive(2, askingFor(2)).order).toEqual([]);
    const did = desk.timeout('patience');
    expect(did.order).toEqual(['StartViewChange', 'persist', 'DoViewChange']);
    expect(did.notes.at(-1)).toEqual(changes(2, 'majority'));
    expect(desk.disk.get('view')).toEqual([2, 1]);
  });

  test('[VR12] a message of its primary ends all requests for the next view', () => {
    const desk = backup(0, 1);
    desk.timeout('patience');
    desk.receive(1, heartbeat(1, 0));
    desk.receive(2, askingFor(2));
    expect(desk.state).toMatchObject({ currentTerm: 1, leaderId: r(1) });
  });

  test.each([askingFor(1), entered(1), askingFor(0), entered(0)])(
    '[VR12] %j does not ask to leave view 1',
    (message) => {
      backup(0, 1).ignores(2, message);
    },
  );

  test.each([entered(2), askingFor(3)])(
    '[VR7] it follows a replica that says %j into view 2',
    (message) => {
      const desk = backup(0, 1, [1, 1]);
      desk.receive(1, heartbeat(1, 2, 1));
      const did = desk.receive(1, message);
      expect(did.order).toEqual(['persist', 'StartViewChange', 'DoViewChange']);
      expect(did.sent).toEqual([
        { ...entered(2), to: [1, 2] },
        { ...offer(2, 1, part(1, [1], { commit: 1 }), [1, 0, 0]), to: [2] },
      ]);
      expect(did.notes).toEqual([changes(2, 'others-left')]);
      expect([...desk.state.nextViewVotes]).toEqual(message.entered ? [] : [r(1)]);
      expect(desk.timeout('repeat')).toMatchObject({ sent: did.sent, armed: ['repeat'] });
      desk.ignores(1, prepare(1, 3));
    },
  );

  test('[VR7] it says that it has entered a view, unless it has asked for just that one', () => {
    const desk = backup(0, 1);
    desk.timeout('patience');
    expect(desk.receive(1, entered(5)).sent[0]).toMatchObject(entered(5));
  });

  test('[K7] it does not count beyond the highest view', () => {
    const desk = backup(0, limits.integerMax - 2);
    desk.receive(1, entered(limits.integerMax));
    expect(desk.timeout('patience').sent).toEqual([]);
    expect(backup(1, limits.integerMax).state.role.name).toBe('stopped');
    expect(backup(1, limits.integerMax - 1).timeout('patience').sent).toMatchObject([
      askingFor(limits.integerMax),
    ]);
  });

  test.each([
    [2, 2],
    [0, 3],
  ])('a primary hands over to seat %i by changing to view %i', (to, view) => {
    const operation = { type: 'transferLeadership', to: r(to) } as const;
    expect(primary().step({ type: 'operate', operation }).notes).toEqual([
      changes(view, 'hands-over'),
    ]);
  });

  test.each<[string, () => Desk, OperatorRequest]>([
    ['not-leader', () => backup(0, 1), { type: 'transferLeadership', to: r(2) }],
    ['not-a-backup', primary, { type: 'transferLeadership', to: r(1) }],
    ['not-a-backup', primary, { type: 'transferLeadership', to: r(7) }],
    ['fixed-seats', primary, { type: 'toss' }],
  ])('an operation is refused: %s', (reason, desk, operation) => {
    const did = desk().step({ type: 'operate', operation });
    expect(did).toMatchObject({
      order: [],
      notes: [{ note: 'operationRefused', operation: operation.type, reason }],
    });
  });
});

describe('patience', () => {
  test('[VR11] silent primaries get the shortest timeout, however many follow each other', () => {
    const desk = backup(8, 0, [], 9);
    for (const view of [1, 2, 3, 4]) {
      desk.receive(7, entered(view));
      expect(desk.timers).toEqual({ patience: [300, 300], repeat: [150, 150] });
    }
    desk.receive(5, entered(5));
    expect(desk.timers['patience']).toEqual([300, 600]);
  });

  test('[VR11] each primary that was heard and too slow doubles it, at most twice, until a view starts', () => {
    const desk = backup(8, 0, [], 9);
    const waits = [1, 2, 3, 4].map((view) => {
      desk.receive(view, entered(view));
      return desk.timers['patience'];
    });
    expect(waits).toEqual([
      [300, 600],
      [600, 1_200],
      [1_200, 2_400],
      [1_200, 2_400],
    ]);
    desk.receive(4, startView(4, part(0, [])));
    expect(desk.timers).toEqual({ patience: [300, 600] });
  });

  test.each<[string, [number, Parameters<Desk['receive']>[1]][], number]>([
    [
      'has asked for the view before',
      [
        [1, askingFor(1)],
        [3, entered(1)],
      ],
      600,
    ],
    [
      'asks for the view afterwards',
      [
        [3, entered(1)],
        [1, askingFor(1)],
      ],
      600,
    ],
    ['has started the view', [[1, heartbeat(1, 1)]], 600],
    [
      'has asked for an earlier view',
      [
        [2, askingFor(1)],
        [3, entered(2)],
      ],
      300,
    ],
    [
      'speaks of an earlier view',
      [
        [3, entered(2)],
        [2, entered(1)],
      ],
      300,
    ],
  ])('[VR11] a primary that %s', (_, messages, ticksMax) => {
    const desk = backup(4, 0, [], 5);
    for (const [from, message] of messages) desk.receive(from, message);
    expect(desk.timers['patience']).toEqual([300, ticksMax]);
  });

  test('[VR11] a primary that repeats itself gets no more time, and a new primary has heard itself', () => {
    const desk = changing(0, [1, 0]);
    desk.receive(1, entered(1));
    desk.ignores(1, entered(1));
    expect(changing(1, [1, 0]).timers['patience']).toEqual([300, 600]);
  });
});

describe('the new primary', () => {
  test('[VR9] [VR10] writes the chosen log with its label, and then starts the view', () => {
    const desk = changing(1, [4, 0], [0, 0, 0]);
    const did = desk.receive(2, offer(4, 2, part(0, [0, 2], { commit: 1 })));
    expect(did.order).toEqual(['persist', 'StartView', 'PrepareOk']);
    expect(did.sent[0]).toEqual({ ...startView(4, part(0, [0, 2], { commit: 1 })), to: [0, 2] });
    expect(did.notes.at(-1)).toEqual({
      note: 'viewStarted',
      view: 4,
      offered: [r(2), r(1)],
      winner: r(2),
      op: 2,
    });
    expect(desk.disk.get('view')).toEqual([4, 4]);
    expect(desk.disk.has(logKey(3))).toBe(false);
    expect(desk.state).toMatchObject({ leaderId: r(1), lastApplied: 1 });
    expect(desk.step({ type: 'timeout', timer: 'patience' }).sent).toEqual([]);
  });

  test.each([
    ['a longer log with the same label', 2, [0, 0, 2], 2],
    ['an equal log', 2, [0, 0], 1],
    ['a shorter log with the same label', 2, [0], 1],
    ['a longer log with an older label', 0, [0, 0, 0], 1],
    ['a shorter log with a newer label', 3, [0], 2],
  ])('[VR9] compares its own log with %s', (_, label, terms, winner) => {
    const desk = changing(1, [4, 2], [0, 0]);
    expect(desk.receive(2, offer(4, label, part(0, terms))).notes.at(-1)).toMatchObject({
      winner: r(winner),
    });
    expect(desk.terms).toEqual(winner === 2 ? terms : [0, 0]);
  });

  test('[VR9] [K10] waits for a majority of replicas, not of messages', () => {
    const desk = changing(1, [1, 0], [], 5);
    desk.receive(2, offer(1, 0, part(0, [])));
    expect(desk.receive(2, offer(1, 0, part(0, []))).order).toEqual([]);
    expect(desk.receive(3, offer(1, 0, part(0, []))).order).toContain('StartView');
  });

  test('[VR9] sends its log from the lowest commit number that it was offered', () => {
    const desk = backup(1, 0, [0, 0, 0]);
    desk.receive(0, heartbeat(0, 3, 2));
    const did = desk.receive(2, offer(1, 0, part(1, [0], { commit: 1 })));
    expect(did.notes[0]).toEqual(changes(1, 'others-left'));
    expect(did.sent).toContainEqual({
      ...startView(1, part(1, [0, 0], { commit: 2 })),
      to: [0, 2],
    });
    expect(desk.step({ type: 'timeout', timer: 'commit news' }).sent).toEqual([]);
  });

  test('[VR9] fetches what the offer lacks, and a later offer does not change its choice', () => {
    const desk = changing(1, [1, 0], [0]);
    const asked = desk.receive(2, offer(1, 0, part(2, [0], { commit: 2 })));
    expect(asked.sent).toEqual([{ ...getState(1, 1), to: [2] }]);
    expect(desk.timeout('repeat').sent).toEqual(asked.sent);
    desk.timeout('patience');
    expect(desk.receive(0, offer(1, 0, part(0, [0, 0, 0, 0]))).order).toEqual([]);
    const did = desk.receive(2, newState(1, part(1, [0, 0], { commit: 2 })));
    expect(did.notes).toMatchObject([{ offered: [r(2), r(1)], op: 3 }]);
  });

  test('[VR9] chooses again without a replica that does not answer, and never returns to it', () => {
    const desk = changing(1, [1, 0]);
    const best = offer(1, 0, part(2, [0], { commit: 2 }));
    desk.receive(2, best);
    desk.receive(0, offer(1, 0, part(2, [], { commit: 2 })));
    expect(desk.timeout('repeat').sent).toEqual([{ ...getState(1, 0), to: [0] }]);
    desk.ignores(2, best);
    expect(desk.timeout('repeat').sent).toEqual([{ ...getState(1, 0), to: [0] }]);
  });

  test('[VR9] takes a snapshot if the chosen log begins later, and sends only what follows it', () => {
    const desk = changing(1, [1, 0]);
    desk.receive(2, offer(1, 0, part(5, [], { commit: 5 })));
    const did = desk.receive(2, newState(1, snapshotPart(5, 0)));
    expect(did.sent[0]).toMatchObject(startView(1, part(5, [], { commit: 5 })));
  });

  test('[VR9] ignores an offer for an earlier view, for another primary, or after the start', () => {
    changing(1, [4, 0]).ignores(2, offer(1, 0, part(0, [])));
    changing(1, [1, 0]).ignores(0, offer(2, 0, part(0, [])));
    primary().ignores(0, offer(1, 0, part(0, [0])));
  });
});

describe('joining a view', () => {
  test('[VR10] a backup writes the new log and its label at once, and then acknowledges', () => {
    const desk = changing(0, [2, 1], [0, 1]);
    const did = desk.receive(2, startView(2, part(0, [0], { commit: 1 })));
    expect(did).toMatchObject({
      order: ['persist', 'PrepareOk'],
      sent: [{ ...ok(2, 1), to: [2] }],
    });
    expect(did.notes.at(-1)).toEqual({ note: 'viewJoined', view: 2, primary: r(2) });
    expect([...desk.disk.keys()]).toEqual(['view', logKey(1)]);
    expect(desk.disk.get('view')).toEqual([2, 2]);
    expect(desk.state).toMatchObject({ leaderId: r(2), lastApplied: 1 });
  });

  test.each([prepare(2, 3), heartbeat(2, 2, 2), startView(2, part(1, [2]))])(
    '[VR14] after a $type it keeps log and label, and asks for all after its commit number',
    (message) => {
      const desk = backup(0, 1, [1, 1]);
      const did = desk.receive(2, message);
      expect(did).toMatchObject({
        order: ['persist', 'GetState'],
        sent: [{ ...getState(2, 0), to: [2] }],
      });
      const asks = { note: 'stateAsked', of: r(2), view: 2, reason: 'missed-start' };
      expect(did.notes).toEqual(message.type === 'StartView' ? [] : [asks]);
      expect(desk.disk.get('view')).toEqual([2, 1]);
      expect(desk.receive(2, message).sent).toEqual([]);
      expect(desk.state).toMatchObject({ commitIndex: 0, leaderId: null });
      expect(desk.terms).toEqual([1, 1]);
    },
  );

  test('[VR12] it stops fetching from a primary that it no longer hears', () => {
    const desk = backup(0, 1);
    desk.receive(1, prepare(1, 2));
    desk.timeout('patience');
    expect(desk.timeout('repeat').sent).toEqual([]);
  });

  test.each([
    ['lacks a committed operation', part(0, [0])],
    ['is damaged', snapshotPart(9, 0, 'no snapshot')],
  ])('it stops for good if what it is given %s', (text, log) => {
    const desk = backup(0, 1, [0, 0]);
    desk.receive(1, heartbeat(1, 2, 2));
    const did = desk.receive(2, startView(2, log));
    expect(did).toMatchObject({
      sent: [],
      notes: [{ note: 'assumptionBroken', text: expect.stringContaining(text) }],
    });
    expect(desk.timers).toEqual({});
    for (const message of [heartbeat(2, 0), entered(5), offer(3, 0, log), getState(2, 0)])
      desk.ignores(2, message);
    expect(desk.step({ type: 'timeout', timer: 'patience' }).sent).toEqual([]);
    expect(started({ self: 0, disk: desk.written }).summary).toMatchObject({
      role: 'stopped',
      assumptionBroken: expect.stringContaining(text),
    });
  });

  test('a log that ends with its last committed operation is enough', () => {
    const desk = backup(0, 1, [0, 0, 1]);
    desk.receive(1, heartbeat(1, 3, 2));
    expect(desk.receive(2, startView(2, part(2, []))).sent).toMatchObject([ok(2, 2)]);
  });
});

describe('giving the log', () => {
  test('[VR15] a replica gives its log in its own view only, and while it changes only to the new primary', () => {
    const answer = { ...newState(1, part(1, [0])), to: [2] };
    expect(primary([0, 0]).receive(2, getState(1, 1)).sent).toEqual([answer]);
    expect(backup(0, 1, [0, 0]).receive(2, getState(1, 1)).sent).toEqual([answer]);
    expect(changing(0, [1, 0], [0, 0]).receive(1, getState(1, 1)).sent).toEqual([
      { ...answer, to: [1] },
    ]);
    changing(0, [1, 0]).ignores(2, getState(1, 0));
    primary().ignores(2, getState(0, 0));
    primary().ignores(2, getState(2, 0));
  });

  test.each(['timeout', 'wake'])(
    '[K11] repeated questions draw two full answers until a %s ends the period',
    (end) => {
      const desk = primary();
      const long = put('x', 'x'.repeat(limits.valueCharactersMax));
      desk.request(...Array.from({ length: 10 }, (_, i) => request(i + 1, long)));
      const answers = () =>
        [0, 1, 0, 1, 0].flatMap((after) => desk.receive(2, getState(1, after)).sent).length;
      expect(answers()).toBe(3);
      if (end === 'timeout') desk.timeout('loans');
      else desk.step({ type: 'wake', elapsedTicks: 1 });
      expect(answers()).toBe(2);
    },
  );

  test('it takes snapshots', () => {
    const desk = new LogDesk(vr, { self: 1 }, (context) =>
      vrHarness.create(context, { every: 2, kept: 0 }),
    );
    desk.receive(0, prepare(0, 1, 3, 2));
    expect(desk.summary.snapshotIndex).toBe(2);
  });
});
