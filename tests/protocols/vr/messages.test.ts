/** The messages of VR on the wire, and what screens are told of messages and replicas. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { requestProgressOf, type VrNote } from '#protocols/vr/events.ts';
import { codec, type VrMessage } from '#protocols/vr/messages.ts';
import { vr } from '#protocols/vr/protocol.ts';
import { counts, type VrDetail, detailSchema } from '#protocols/vr/summary.ts';
import { c, r, request } from '../fixtures/ids.ts';
import { catchUpPart } from '../fixtures/log-test-bench.ts';
import { expectRoundTrip, expectStrictSchema } from '../fixtures/wire-assertions.ts';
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
  recovery,
  recoveryResponse,
  startView,
  startViewChange,
} from './test-bench.ts';

const log = catchUpPart(0, [1]);

describe.each<[VrMessage, string, number | null, string, boolean]>([
  [prepare(3, 1), 'prepare', 3, 'request', true],
  [prepareOk(3, 1), 'transfer', 3, 'granted', false],
  [heartbeat(3, 2, 1, 4), 'heartbeat', 3, 'request', false],
  [heartbeat(3, 2, 1, 0), 'news', 3, 'request', false],
  [startViewChange(3), 'viewChange', 3, 'request', true],
  [doViewChange(3, 1, log, [1]), 'viewChange', 3, 'request', true],
  [startView(3, log), 'viewChange', 3, 'request', true],
  [getState(3, 1), 'transfer', 3, 'request', true],
  [newState(3, log), 'transfer', 3, 'granted', true],
  [recovery(1, [1]), 'transfer', null, 'request', true],
  [recoveryResponse(3, log, 1, [1]), 'transfer', 3, 'granted', true],
  [{ type: 'ForwardRequests', requests: [] }, 'client', null, 'request', true],
])('$type', (message, kind, ...drawn) => {
  const [term, shape, heavy] = drawn;

  test('[K7] is checked in every field', () => expectStrictSchema(vr.message, message));

  test(`is drawn as a ${shape}, and counted as ${kind}`, () => {
    expect(vr.summarizeMessage(message)).toEqual({ name: message.type, term, shape, heavy });
    expect(counts.createClassifier().classify(r(0), message)).toBe(kind);
    expect([...counts.kinds, ...counts.overheadKinds].map(({ id }) => id)).toContain(kind);
  });
});

test.each<[VrMessage, string]>([
  [prepare(1, 1), 'answer'],
  [heartbeat(1, 1), 'heartbeat'],
  [startView(1, log), 'viewChange'],
])('an acknowledgement of a $type is counted with it', (message, kind) => {
  const sorter = counts.createClassifier();
  sorter.beginStep({ from: r(0), message });
  expect(sorter.classify(r(0), prepareOk(1, 1))).toBe(kind);
  expect([...counts.kinds, ...counts.overheadKinds].map(({ id }) => id)).toContain(kind);
  expect(sorter.classify(r(0), getState(1, 0))).toBe(kind === 'viewChange' ? kind : 'transfer');
  sorter.beginStep(null);
  expect(sorter.classify(r(0), prepareOk(1, 1))).toBe('transfer');
});

test('a request takes 3(n − 1) messages by itself, and 2(n − 1) in a stream', () => {
  expect(counts.formulas.map((formula) => formula.perDecision(5))).toEqual([
    { prepare: 4, answer: 4, news: 4 },
    { prepare: 4, answer: 4 },
  ]);
});

test('[K7] a message names at most one incarnation for each voter', () => {
  const incarnations = (length: number) => recovery(1, Array<number>(length).fill(1));
  expect(v.is(vr.message, incarnations(limits.votersMax))).toBe(true);
  expect(v.is(vr.message, incarnations(limits.votersMax + 1))).toBe(false);
});

test.each([prepare(3, 5, 2, 4), prepareOk(3, 2, 1), heartbeat(4, 3, 2, 1)])(
  '$type has a binary form',
  (message) => expectRoundTrip<VrMessage>(codec, message),
);

test('a client may write and read, but not by a lease, and believes one answer', () => {
  const query = (read: string) => ({ client: c(0), query: 1, key: 'x', read, minIndex: 0 });
  const accepted = [request(1), query('index'), query('local'), query('lease')].map((one) =>
    v.is(vr.clientMessage, one),
  );
  expect(accepted).toEqual([true, true, true, false]);
  expect([vr.repliesNeeded(5, []), vr.readModes([]), vr.signed]).toEqual([
    1,
    ['index', 'local'],
    false,
  ]);
  expect(vr.operations).toEqual(['transferLeadership']);
  expect(vr.switches.map(({ name }) => name)).toEqual(['memory-only']);
});

describe('the summary', () => {
  test('of a backup, and of one that asks for the next view', () => {
    const bench = backupBench(0, 1, [1], 5);
    bench.receive(1, heartbeat(1, 1, 1));
    bench.receive(3, startViewChange(2));
    const detail = { lastNormal: 1, isChanging: false, compared: [] };
    expect(bench.summary).toMatchObject({
      role: 'follower',
      votes: [],
      assumptionBroken: null,
      detail,
    });
    expect(bench.summary.match).toEqual({});
    expect(bench.summary).not.toHaveProperty('isRecovering');
    expect(counts.decisionCount(bench.summary)).toBe(1);
    bench.timeout('patience');
    expect(bench.summary).toMatchObject({ role: 'candidate', votes: [r(3), r(0)] });
  });

  test('of a replica that changes views names those whose logs it has', () => {
    const bench = viewChangeBench(1, [1, 0], [], 5);
    bench.receive(3, doViewChange(1, 0, catchUpPart(0, [])));
    expect(bench.summary).toMatchObject({
      role: 'candidate',
      votes: [r(1), r(3)],
      detail: { isChanging: true },
    });
    expect(viewChangeBench(0, [1, 0]).summary.votes).toEqual([r(0)]);
  });

  test('of a primary has the last four operations of each log that it compared', () => {
    const bench = backupBench(1, 2, [0, 0, 0, 2]);
    bench.receive(2, heartbeat(2, 4, 3));
    bench.receive(2, enteredViewChange(4));
    bench.receive(0, doViewChange(4, 0, catchUpPart(2, [0, 0, 0], { commit: 2 })));
    const detail = bench.summary.detail as VrDetail;
    expect(detail.compared).toMatchObject([
      { from: r(1), lastNormal: 2, op: 4, commit: 3 },
      { from: r(0), lastNormal: 0, op: 5, commit: 2 },
    ]);
    const tails = detail.compared.map(({ tail }) =>
      tail.map(({ index, term }) => `${index}/${term}`).join(' '),
    );
    expect(tails).toEqual(['1/0 2/0 3/0 4/2', '2/0 3/0 4/0 5/0']);
    expectStrictSchema(detailSchema, detail);
    expect(primaryBench().summary.match).toEqual({ [r(0)]: 0, [r(2)]: 0 });
    expect(primaryBench().summary.role).toBe('leader');
  });
});

test.each([
  ['viewStarted', 1, 'over'],
  ['operationRefused', 0, 'over'],
  ['operationRefused', 1, null],
  ['viewChangeStarted', 0, 'goes on'],
  ['viewChangeStarted', 1, null],
  ['viewWanted', 0, null],
])('for a request to seat 0, the event %s of seat %i means: %s', (note, from, turn) => {
  const operation = { type: 'transferLeadership', to: r(1) } as const;
  expect(requestProgressOf({ note } as VrNote, r(from), { requester: r(0), operation })).toBe(turn);
});
