/** T10: orders need the founder or enough seats, and Sybil identities take nothing from members with a grant. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { clientId, ownerOf, type MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { type InitialRights, commonQuota } from '#protocols/shared/contract/service/rights.ts';
import { Service, serviceCheckpointSchema } from '#protocols/shared/contract/service/service.ts';
import { nonEmpty } from '../../../setup/present.ts';
import { c, put, r, roster } from '../../fixtures/ids.ts';

const founder = ownerOf(c(0));
const watcher = ownerOf(c(1));
const latecomer = ownerOf(c(2));
const sybil = (i: number): MemberId => ownerOf(c(1_000 + i));
const stop: Command = { op: 'stop', successor: 'next' };
const grant = (member: MemberId): Command => ({ op: 'grant', member });
const withdraw = (member: MemberId): Command => ({ op: 'withdraw', member });
const get: Command = { op: 'get', key: 'x' };
const essay = 'x'.repeat(limits.valueCharactersMax);

class Log {
  service: Service;
  readonly #rights: InitialRights;
  #index = 0;
  #keys = 0;

  constructor(rights: Partial<InitialRights> = {}, before?: Log) {
    const usual = { founder, seats: roster(4), members: [watcher], toleratesLiars: true };
    this.#rights = { ...usual, ...rights };
    this.service = new Service(this.#rights, before?.service.store.snapshot());
    this.#keys = before ? before.#keys : 0;
  }

  /** Returns `ok` or the error. */
  send(member: MemberId, command: Command, { session = 1, isAcked = true } = {}): string {
    const seq = ++this.#index;
    const client = clientId(member, session.toString(16).padStart(8, '0'));
    const request = { client, seq, ackedBelow: isAcked ? seq : 1, command };
    const { result } = this.service.execute(request, seq);
    return result.ok ? 'ok' : result.error;
  }

  /** Writes new keys until not even a short one fits. Returns their bytes. */
  fill(member: MemberId): number {
    let bytes = 0;
    for (let length = essay.length; length >= 8; length /= 2) {
      const next = () => put(`${this.#keys++}`.padStart(8, '0'), essay.slice(8, length));
      while (this.send(member, next()) === 'ok') bytes += 2 * length;
    }
    return bytes;
  }

  hasGrant(member: MemberId): boolean {
    return this.service.quotaOf(clientId(member, '00000001')) !== commonQuota;
  }

  /** Continues as another replica that fetched the state. */
  restart(): void {
    const text = JSON.stringify(this.service.checkpoint());
    this.service = new Service(this.#rights);
    this.service.restoreCheckpoint(v.parse(serviceCheckpointSchema, JSON.parse(text)));
  }
}

describe('[T10] an order', () => {
  test('of the founder takes effect at once', () => {
    const log = new Log();
    expect([log.send(founder, grant(latecomer)), log.hasGrant(latecomer)]).toEqual(['ok', true]);
    expect([log.send(founder, withdraw(watcher)), log.hasGrant(watcher)]).toEqual(['ok', false]);
    expect([log.send(founder, stop), log.service.isStopped]).toEqual(['ok', true]);
  });

  test('of watchers and strangers has no effect, however many send it', () => {
    const log = new Log();
    for (const sender of [watcher, ...Array.from({ length: 20 }, (_, i) => sybil(i))]) {
      for (const order of [stop, grant(sybil(0)), withdraw(founder)]) {
        expect(log.send(sender, order)).toBe('not-authorized');
      }
    }
  });

  test.each([
    [4, true, 2],
    [7, true, 3],
    [31, true, 11],
    [3, true, 2],
    [5, false, 3],
    [4, false, 3],
    [1, false, 1],
  ])('of %i seats (liars tolerated: %s) needs %i', (n, toleratesLiars, needed) => {
    const log = new Log({ seats: roster(n), toleratesLiars });
    for (const order of [grant(latecomer), withdraw(latecomer), stop]) {
      for (let seat = 0; seat < needed - 1; seat++) {
        for (const session of [1, 2]) {
          expect(log.send(r(seat), order, { session })).toBe('not-authorized');
        }
        log.restart();
      }
      expect(log.send(r(needed - 1), order)).toBe('ok');
    }
    expect(log.service.isStopped).toBe(true);
  });

  test('does not count an old word of a seat', () => {
    const log = new Log();
    log.send(r(0), withdraw(watcher));
    log.send(r(0), grant(watcher));
    expect(log.send(r(3), withdraw(watcher))).toBe('not-authorized');
    log.send(r(0), grant(latecomer));
    log.send(founder, grant(latecomer));
    expect(log.send(r(3), withdraw(latecomer))).toBe('not-authorized');
  });

  test('of an honest seat is not displaced by those of a liar', () => {
    const log = new Log();
    log.send(r(0), grant(latecomer));
    for (let key = 0; key < 1_000; key++) log.send(r(3), grant(sybil(key)));
    log.restart();
    expect([log.send(r(1), grant(latecomer)), log.hasGrant(sybil(999))]).toEqual(['ok', false]);
  });

  test('counts the seats that the log names now', () => {
    const log = new Log({ seats: roster(3), toleratesLiars: false });
    log.send(r(1), stop);
    log.service.setSeats([r(0), watcher, latecomer]);
    log.restart();
    expect([r(2), watcher, latecomer].map((seat) => log.send(seat, stop))).toEqual([
      'not-authorized',
      'not-authorized',
      'ok',
    ]);
  });

  test('for one grant too many is refused, until another is withdrawn', () => {
    const log = new Log();
    let granted = 0;
    while (log.send(founder, grant(sybil(granted))) === 'ok') granted++;
    expect(granted).toBe(limits.grantsMax - 6);
    log.send(founder, withdraw(sybil(0)));
    expect(log.send(founder, grant(latecomer))).toBe('ok');
  });
});

describe('[T10] the client table', () => {
  function flooded(): Log {
    const log = new Log();
    for (let key = 0; key < 5_000; key++) log.send(sybil(key), get);
    return log;
  }

  test('takes few strangers, and every member with a grant', () => {
    const log = flooded();
    expect(log.service.clients).toHaveLength(limits.commonQuota.membersMax);
    expect([watcher, r(0), latecomer].map((member) => log.send(member, get))).toEqual([
      'ok',
      'ok',
      'too-many-clients',
    ]);
    log.send(founder, grant(latecomer));
    expect(log.send(latecomer, get)).toBe('ok');
  });

  test('gives sessions and results to all strangers within one quota', () => {
    const log = new Log();
    log.send(founder, put('x', essay));
    for (let session = 1; session <= 100; session++) log.send(watcher, put('y', ''), { session });
    for (let i = 0; i < 16; i++) log.send(watcher, get, { session: 100, isAcked: false });
    const own = () => log.service.checkpoint().sessions.filter(([id]) => ownerOf(id) === watcher);
    const before = own();
    for (let session = 1; session <= 70; session++) {
      for (let key = 0; key < 64; key++) log.send(sybil(key), get, { session });
    }
    expect(log.service.clients).toHaveLength(1 + 100 + 64 + limits.commonQuota.olderSessionsMax);
    expect(own()).toEqual(before);
  });

  test('executes no request again after a withdrawal, a flood and a new grant', () => {
    const log = new Log();
    const command: Command = { op: 'append', key: 'x', value: 'a' };
    const request = { client: clientId(watcher, '00000001'), seq: 1, ackedBelow: 1, command };
    log.service.execute(request, 1);
    log.send(founder, withdraw(watcher));
    for (let session = 2; session <= limits.clientSessionsMax + 1; session++) {
      log.send(watcher, get, { session });
    }
    for (const order of [withdraw(watcher), grant(watcher)]) {
      log.send(founder, order);
      log.restart();
      expect(log.service.execute(request, 1e6).result).toMatchObject({ error: 'forgotten' });
    }
    expect(log.service.store.read('x')).toBe('a');
  });

  test('is empty in the next epoch', () => {
    expect(new Log({}, flooded()).send(latecomer, get)).toBe('ok');
  });
});

describe('[T10] the store', () => {
  test('gives all strangers one quota, which is no part of a member’s', () => {
    const log = new Log();
    let bytes = 0;
    for (let key = 0; key < 64; key++) bytes += log.fill(sybil(key));
    expect(bytes).toBe(limits.commonQuota.storeBytesMax);
    expect(log.fill(watcher)).toBe(new Log().fill(watcher));
  });

  test('takes the same request after a grant, if strangers had left no room for it', () => {
    const log = new Log();
    log.fill(sybil(0));
    const request = { client: c(2), seq: 1, ackedBelow: 1, command: put('late', 'comer') };
    expect(log.service.execute(request, 1e6).result).toMatchObject({ error: 'too-many-clients' });
    log.send(founder, grant(latecomer));
    expect(log.service.execute(request, 1e6 + 1).result.ok).toBe(true);
  });

  test('leaves a member room for the longest value after three seats have filled their quotas', () => {
    const log = new Log();
    for (const seat of roster(3)) log.fill(seat);
    expect(log.send(watcher, put('essay', essay))).toBe('ok');
  });

  test('keeps a part for each grant, whatever all others write', () => {
    const log = new Log();
    log.fill(sybil(999));
    for (let key = 0; log.send(founder, grant(sybil(key))) === 'ok'; key++) log.fill(sybil(key));
    for (const member of [founder, ...roster(4)]) log.fill(member);
    expect(log.fill(watcher)).toBe(limits.storeBytesReserved);
  });

  test.each([
    ['a Sybil identity overwrites those of a seat', r(0), sybil(0)],
    ['a seat overwrites those of a Sybil identity', sybil(0), r(0)],
  ])('takes a write that needs no more space, and frees no quota if %s', (_how, first, second) => {
    const log = new Log();
    log.fill(second);
    const before = log.service.store.entries().length;
    log.fill(first);
    for (const [key, value] of nonEmpty(log.service.store.entries().slice(before))) {
      expect(log.send(second, put(key, value.replaceAll('x', 'y')))).toBe('ok');
    }
    expect(log.fill(first)).toBe(0);
  });

  test('counts a key against the last writer that made it larger', () => {
    const log = new Log();
    log.send(sybil(0), put('lock', essay.slice(1)));
    log.fill(sybil(0));
    expect(log.send(watcher, put('lock', essay))).toBe('ok');
    expect(log.fill(sybil(0))).toBeGreaterThanOrEqual(2 * essay.length);
  });

  test('remembers who holds what, in a checkpoint and in the next epoch', () => {
    const log = new Log();
    log.fill(r(0));
    log.fill(sybil(0));
    log.restart();
    for (const later of [log, new Log({}, log)]) {
      expect([later.fill(r(0)), later.fill(sybil(1))]).toEqual([0, 0]);
    }
  });
});

describe('[T10] a checkpoint', () => {
  const bytesOf = (value: unknown): number => Buffer.byteLength(JSON.stringify(value));
  const tableBytes = ({ service }: Log): number => bytesOf(service.checkpoint().sessions);
  const longestResultBytes = 6 * essay.length;
  const ofStrangersMax = limits.commonQuota.resultBytesMax + longestResultBytes;

  /** `get` reads the value with the longest encoding. */
  function withLongValue(): Log {
    const log = new Log();
    log.send(founder, put('x', '\u0001'.repeat(essay.length)));
    log.send(founder, put('y', ''));
    return log;
  }

  test.each([
    ['control characters', '\u0001'.repeat(500)],
    ['Chinese', '語'.repeat(500)],
    ['quotes', '"'.repeat(500)],
    ['nothing', ''],
  ])('has no more than the quota of strangers, if their values are %s', (_, value) => {
    const log = new Log();
    let keys = 0;
    while (log.send(sybil(0), put(keys.toString(36), value)) === 'ok') keys++;
    const bytes = bytesOf(log.service.store.snapshot());
    expect(bytes).toBeLessThan(limits.commonQuota.storeBytesMax);
    expect(bytes).toBeGreaterThan(limits.commonQuota.storeBytesMax / 2);
  });

  test.each([1, 1_000])('keeps few results of %d keys that never acknowledge', (keys) => {
    const log = withLongValue();
    const request = { client: c(2), seq: 1, ackedBelow: 1, command: put('late', 'comer') };
    const outcome = log.service.execute(request, 1);
    for (let i = 0; i < 1_000; i++) log.send(sybil(i % keys), get, { isAcked: false });
    expect(tableBytes(log)).toBeLessThan(ofStrangersMax);
    expect(log.service.outcomeOf(request)).toEqual(outcome);
  });

  test('keeps few sessions of strangers', () => {
    const log = new Log();
    for (let session = 1; session <= 1_000; session++)
      log.send(sybil(session % 10), get, { session });
    expect(log.service.clients).toHaveLength(10 + limits.commonQuota.olderSessionsMax);
  });

  test('has room for more results of a latecomer after its grant', () => {
    const log = withLongValue();
    const read = () => log.send(latecomer, get, { isAcked: false });
    expect([read(), read(), read()]).toEqual(['ok', 'ok', 'too-many-clients']);
    log.send(founder, grant(latecomer));
    expect(read()).toBe('ok');
  });

  test('counts the results of a member as they are encoded, and loses them with its grant', () => {
    const log = withLongValue();
    for (let i = 0; i < 63; i++) log.send(watcher, get, { isAcked: false });
    expect(tableBytes(log)).toBeLessThan(limits.resultBytesMax + longestResultBytes);
    log.send(founder, withdraw(watcher));
    expect(tableBytes(log)).toBeLessThan(limits.commonQuota.resultBytesMax);
  });

  test('is the same on a replica that fetched the state, also if a withdrawal closes its own session', () => {
    const [running, restarted] = [false, true].map((restarts) => {
      const log = new Log();
      for (let session = 1; session <= 200; session++) log.send(founder, get, { session });
      log.send(founder, withdraw(founder));
      if (restarts) log.restart();
      for (let i = 0; i < 2_100; i++) log.send(sybil(i % 3), get, { isAcked: false });
      return log.service.digest();
    });
    expect(restarted).toBe(running);
  });
});
