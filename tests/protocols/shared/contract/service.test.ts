/** The service executes each request once, keeps its limits, and gives the same results everywhere. */
import * as fc from 'fast-check';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import type { ClientRequest } from '#protocols/shared/contract/service/client.ts';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { serviceCheckpointSchema } from '#protocols/shared/contract/service/service.ts';
import { c, put, request } from '../../fixtures/ids.ts';
import { arbitraryCommand } from '../../raft/arbitrary.ts';
import { testService } from '../../fixtures/service.ts';
import { commonQuota } from '#protocols/shared/contract/service/rights.ts';

function requestOf(seq: number, ackedBelow: number, command: Command): ClientRequest {
  return { client: c(0), seq, ackedBelow, command };
}
const cas = (expected: string | null, value: string): Command => {
  return { op: 'cas', key: 'x', expected, value };
};

describe('execution', () => {
  test('put, get, cas, delete', () => {
    const service = testService();
    const run = (seq: number, op: Command) => service.execute(request(seq, op), seq).result;
    expect(run(1, { op: 'get', key: 'x' })).toEqual({ ok: true, value: null });
    expect(run(2, cas(null, '1'))).toEqual({ ok: true, value: '1' });
    expect(run(3, cas('2', '3'))).toEqual({ ok: false, error: 'cas-mismatch', value: '1' });
    expect(run(4, cas('1', '2'))).toEqual({ ok: true, value: '2' });
    expect(run(5, { op: 'delete', key: 'x' })).toEqual({ ok: true, value: '2' });
    expect(run(6, { op: 'get', key: 'x' })).toEqual({ ok: true, value: null });
  });

  test('a retry returns the first outcome and executes nothing', () => {
    const service = testService();
    const first = service.execute(request(1, cas(null, '1')), 1);
    service.execute(request(2, put('x', '2')), 2);
    const digest = service.digest();
    expect(service.execute(request(1, cas(null, '1')), 3)).toEqual(first);
    expect(service.digest()).toBe(digest);
  });

  test('requests of one client may arrive in any order', () => {
    const service = testService();
    for (const seq of [3, 1, 2]) expect(service.execute(request(seq), seq).result.ok).toBe(true);
  });

  test('below ackedBelow results are forgotten, and nothing executes again', () => {
    const service = testService();
    service.execute(requestOf(1, 1, put('x', '1')), 1);
    service.execute(requestOf(2, 2, put('x', '2')), 2);
    const { result } = service.execute(requestOf(1, 1, put('x', '1')), 3);
    expect(result).toMatchObject({ ok: false, error: 'forgotten' });
    expect(service.store.entries()).toEqual([['x', '2']]);
  });

  test('the size of the state is limited; a refusal changes nothing', () => {
    const service = testService();
    const value = 'v'.repeat(limits.valueCharactersMax);
    let seq = 0;
    let error: string | null = null;
    while (error === null && seq < 1_000) {
      seq++;
      const { result } = service.execute(requestOf(seq, seq, put(`k${seq}`, value)), seq);
      if (!result.ok) error = result.error;
    }
    expect(error).toBe('state-full');
    expect(service.store.entries()).toHaveLength(seq - 1);
    expect(2 * seq * value.length).toBeGreaterThanOrEqual(limits.stateBytesMax / 3);
  });

  test('a stop ends the epoch; what executed before is still answered', () => {
    const service = testService();
    const first = service.execute(request(1), 1);
    service.execute(request(2, { op: 'stop', successor: 'pbft' }), 2);
    expect(service.isStopped).toBe(true);
    expect(service.execute(request(3), 3).result).toMatchObject({ error: 'epoch-ended' });
    expect(service.execute(request(1), 4)).toEqual(first);
  });
});

describe('snapshot and digest', () => {
  const requests = fc.array(
    fc.record({
      client: fc.nat(2).map(c),
      seq: fc.integer({ min: 1, max: 6 }),
      ackedBelow: fc.constant(1),
      command: arbitraryCommand,
    }),
    { maxLength: 30 },
  );

  test('a restored service has the same digest, and continues identically', async () => {
    await fc.assert(
      fc.property(requests, requests, (before, after) => {
        const one = testService();
        before.forEach((req, i) => one.execute(req, i + 1));
        const snapshot = v.parse(
          serviceCheckpointSchema,
          JSON.parse(JSON.stringify(one.checkpoint())),
        );
        const other = testService();
        other.restoreCheckpoint(snapshot);
        expect(other.digest()).toBe(one.digest());
        after.forEach((req, i) => {
          expect(other.execute(req, 100 + i)).toEqual(one.execute(req, 100 + i));
        });
        expect(other.digest()).toBe(one.digest());
      }),
      { numRuns: 200 },
    );
  });

  test('different states have different digests', () => {
    const digests = new Set<string>();
    const cases: ClientRequest[][] = [
      [],
      [requestOf(1, 1, put('x', '1'))],
      [requestOf(1, 1, put('x', '2'))],
      [requestOf(1, 1, put('x1', ''))],
      [requestOf(2, 1, put('x', '1'))],
      [requestOf(1, 1, put('x', '1')), requestOf(2, 2, { op: 'get', key: 'x' })],
      [requestOf(1, 1, put('x', '1')), requestOf(2, 1, { op: 'get', key: 'x' })],
      [requestOf(1, 1, put('x', '1')), requestOf(2, 1, put('y', '1'))],
      [requestOf(1, 1, { op: 'get', key: 'x' })],
    ];
    for (const sequence of cases) {
      const service = testService();
      sequence.forEach((req, i) => service.execute(req, i + 1));
      digests.add(service.digest());
    }
    expect(digests.size).toBe(cases.length);
  });

  test('equal content has an equal digest, however it was reached', () => {
    const one = testService();
    const other = testService();
    for (const key of ['a', 'b', 'c']) one.store.apply({ op: 'put', key, value: key }, commonQuota);
    for (const key of ['c', 'x', 'b', 'a'])
      other.store.apply({ op: 'put', key, value: key }, commonQuota);
    expect(other.store.digest()).not.toBe(one.store.digest());
    other.store.apply({ op: 'delete', key: 'x' }, commonQuota);
    expect(other.store.digest()).toBe(one.store.digest());
  });
});
