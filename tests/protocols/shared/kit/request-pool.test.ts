/** K11: the pool of waiting requests has a quota for each member, and the members take turns. */
import { describe, expect, test } from 'vitest';
import type { SignedRequest } from '#protocols/shared/contract/service/client.ts';
import { clientId, ownerOf } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { RequestPool, type QuotaLookup } from '#protocols/shared/kit/requests/request-pool.ts';
import { c, put } from '../../fixtures/ids.ts';
import { signedRequest } from '../../pbft/statements.ts';
import { commonQuota } from '#protocols/shared/contract/service/rights.ts';

/** `b2` is request 2 of member b, and `b2'` that of its second session. */
function named(name: string): SignedRequest {
  const member = ownerOf(c(name.charCodeAt(0)));
  const client = clientId(member, name.endsWith("'") ? '00000002' : '00000001');
  return signedRequest(parseInt(name.slice(1)), put(name, ''), client);
}

/** Members from this number on are strangers. */
const firstUngranted = 1_000;
const quotas: QuotaLookup = {
  quotaOf: (client) => (client < c(firstUngranted).slice(0, -9) ? ownerOf(client) : commonQuota),
};

const all = (names: string): SignedRequest[] => names.split(' ').map(named);

const namesOf = (requests: Iterable<SignedRequest>): string =>
  [...requests].map(({ command }) => ('key' in command ? command.key : '')).join(' ');

function poolOf(names: string): RequestPool {
  const pool = new RequestPool();
  for (const request of all(names)) pool.add(request, quotas);
  return pool;
}

describe('[K11] the order', () => {
  test('takes the oldest request of each member in turn', () => {
    expect(namesOf(poolOf('a3 a1 a2 b1 c1 c2').roundRobin())).toBe('a3 b1 c1 a1 c2 a2');
  });

  test('gives a member with two sessions no more turns', () => {
    expect(namesOf(poolOf("a1 a1' a2 a2' b1 b2").roundRobin())).toBe("a1 b1 a1' b2 a2 a2'");
  });

  test('moves a member that was served behind the others, so that full batches reach everybody', () => {
    const pool = poolOf('a1 a2 b1 b2 c1');
    pool.delete(named('a1'));
    pool.add(named('c2'), quotas);
    expect(namesOf(pool.roundRobin())).toBe('b1 c1 a2 b2 c2');
  });

  test('puts a member that returns behind the others', () => {
    const pool = poolOf('a1 b1');
    pool.delete(named('a1'));
    for (const request of all('c1 a2')) pool.add(request, quotas);
    expect(namesOf(pool.roundRobin())).toBe('b1 c1 a2');
  });

  test('leaves out the requests of some batches, and their member keeps its turn', () => {
    const pool = poolOf('a1 a2 a3 b1 b2');
    expect(namesOf(pool.roundRobin([all('a1'), all('a2 z9')]))).toBe('a3 b1 b2');
  });
});

test('[K10] a request waits once, and an unknown one deletes nothing', () => {
  const pool = poolOf('a1 a1 a2');
  for (const request of all('a3 b1 a2')) pool.delete(request);
  expect([pool.size, pool.has(named('a1')), pool.has(named('a2'))]).toEqual([1, true, false]);
});

describe('requests that have an outcome', () => {
  const outcome = { index: 1, result: { ok: true, value: null } } as const;
  const service = { outcomeOf: ({ seq }: { seq: number }) => (seq === 2 ? null : outcome) };

  test('are skipped and deleted on the way', () => {
    const pool = poolOf('a1 a2 a3 b1 b2');
    expect([namesOf(pool.unanswered(service)), pool.size]).toEqual(['a2 b2', 2]);
  });

  test('[K11] cost their member no turn', () => {
    const pool = poolOf('a1 a3 a4 a2 b2');
    const answered: SignedRequest[] = [];
    const [first] = pool.unanswered(service, { onAnswered: (request) => answered.push(request) });
    expect([first, namesOf(answered)]).toEqual([named('a2'), 'a1 a3 a4']);
    expect(namesOf(pool.roundRobin())).toBe('a2 b2');
  });

  test('are deleted all at once', () => {
    const pool = poolOf('a1 a2 a3 b1');
    pool.deleteAnswered(service);
    expect(namesOf(pool.roundRobin())).toBe('a2');
  });
});

describe('[K11] the room', () => {
  /** Adds requests of a member, each in a new session, until it has no room. Returns their number. */
  function fill(pool: RequestPool, member: number): number {
    for (let count = 0; ; count++) {
      const client = clientId(ownerOf(c(member)), count.toString(16).padStart(8, '0'));
      const request = signedRequest(1, put('k', ''), client);
      if (!pool.hasRoomFor(request, quotas)) return count;
      pool.add(request, quotas);
    }
  }

  test('of one member holds twice what a client has in flight, however many sessions it opens', () => {
    expect(fill(new RequestPool(), 0)).toBe(2 * limits.resultsPerClientMax);
  });

  test('is not used up by as many members as a cluster has voters, and has a limit for all together', () => {
    const pool = new RequestPool();
    for (let member = 0; member < limits.votersMax; member++) fill(pool, member);
    expect(fill(pool, limits.votersMax)).toBeGreaterThan(30);
    for (let member = 100; member < 200; member++) fill(pool, member);
    expect(pool.size).toBeLessThanOrEqual(limits.requestsWaitingMax + limits.grantsMax);
    expect(fill(pool, 200)).toBe(1);
  });

  test('[T10] of all strangers is that of one, and they get one turn', () => {
    const pool = new RequestPool();
    for (let key = 0; key < 4_096; key++) fill(pool, firstUngranted + key);
    expect(pool.size).toBe(limits.commonQuota.requestsWaitingMax);
    pool.add(named('a1'), quotas);
    expect([...pool.roundRobin()].findIndex(({ client }) => client === named('a1').client)).toBe(1);
  });

  test('[T10] of a latecomer is its own once it has a grant', () => {
    const pool = new RequestPool();
    const late = signedRequest(1, put('k', ''), c(firstUngranted));
    pool.add(late, quotas);
    pool.delete(late);
    fill(pool, firstUngranted + 1);
    expect([quotas, { quotaOf: ownerOf }].map((now) => pool.hasRoomFor(late, now))).toEqual([
      false,
      true,
    ]);
  });
});
