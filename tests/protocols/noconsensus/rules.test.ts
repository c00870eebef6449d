/** NC1 to NC9, on single replicas whose messages the test carries. */
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { Client } from '#protocols/shared/client/core.ts';
import type { StoreCommand } from '#protocols/shared/contract/service/commands.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { messageSchema, type StoreMessage, type Version } from '#protocols/noconsensus/messages.ts';
import { noConsensus } from '#protocols/noconsensus/protocol.ts';
import { compareStamps, mergedBytesMax } from '#protocols/noconsensus/rules.ts';
import { heartbeatTimer, type StoreEffect } from '#protocols/noconsensus/state.ts';
import { applyWrites } from '#runtime/host/storage/storage.ts';
import { clientOptionsFor } from '../shared/client/client-options.ts';
import { c, put, r, roster, putSummary } from '../fixtures/ids.ts';
import { isFullSize } from '../../setup/suite-size.ts';
import { testService } from '../fixtures/service.ts';

class Seat {
  readonly service;
  readonly replica;
  readonly i: number;

  constructor(
    i: number,
    {
      n = 2,
      switches = [] as string[],
      disk = new Map<string, Json>(),
      base = '',
      service = testService(),
    } = {},
  ) {
    this.i = i;
    this.service = service;
    if (base) service.store.overwrite({ key: 'lunch', value: base });
    const context = { self: r(i), voters: roster(n), timing: profiles.fast, service, switches };
    this.replica = noConsensus.create(context);
    this.replica.step({ type: 'start', durable: disk, incarnation: 1 });
  }

  /** The request of its own client, and then its own confirmation. */
  ask(time: number, command: StoreCommand, seq = time, client = c(this.i)): StoreEffect[] {
    const request = { client, seq, ackedBelow: 1, command, time };
    const effects = this.replica.step({ type: 'request', requests: [request] });
    return [...effects, ...sentTo(this.i, effects).flatMap((own) => this.receive(this.i, own))];
  }

  put(time: number, value: string, key = 'lunch'): StoreEffect[] {
    return this.ask(time, { op: 'put', key, value });
  }

  receive(from: number, message: StoreMessage): readonly StoreEffect[] {
    return this.replica.step({ type: 'receive', from: r(from), message });
  }

  beat(): readonly StoreEffect[] {
    return this.replica.step({ type: 'timeout', timer: heartbeatTimer });
  }

  get lunch(): string | null {
    return this.service.store.read('lunch');
  }
}

const sentTo = (i: number, effects: readonly StoreEffect[]): StoreMessage[] =>
  effects.flatMap((one) => (one.type === 'send' && one.to.includes(r(i)) ? one.message : []));
const results = (effects: readonly StoreEffect[]) =>
  effects.flatMap((one) => (one.type === 'reply' && 'result' in one.reply ? one.reply.result : []));
const notes = (effects: readonly StoreEffect[]) =>
  effects.flatMap((one) => (one.type === 'note' ? one.note : []));

/** Carries what `from` sent to `to`, and all answers. Returns the messages. */
function carry(from: Seat, to: Seat, effects: readonly StoreEffect[]): StoreMessage[] {
  return sentTo(to.i, effects).flatMap((one) => [one, ...carry(to, from, to.receive(from.i, one))]);
}

const repair = (a: Seat, b: Seat, heartbeats: number): StoreMessage[] =>
  Array.from({ length: heartbeats }, () => [
    ...carry(a, b, a.beat()),
    ...carry(b, a, b.beat()),
  ]).flat();

const version = (time: number, value: string, key = 'lunch'): Version => ({
  key,
  value,
  time,
  client: c(1),
  seq: 1,
  ancestors: [],
});
const longest = '\u0001'.repeat(limits.valueCharactersMax);

test('[NC1] stamps compare by time, then by client, then by number', () => {
  const ascending = [
    { time: 1, client: c(2), seq: 9 },
    { time: 2, client: c(1), seq: 8 },
    { time: 2, client: c(2), seq: 1 },
    { time: 2, client: c(2), seq: 2 },
  ];
  expect(ascending.toReversed().sort(compareStamps)).toEqual(ascending);
});

test('[NC2] a retry keeps its stamp, and a clock that is set back lowers no stamp', () => {
  const client = new Client(clientOptionsFor(3));
  client.submit([put('x', 'a')], 5_000);
  client.submit([put('x', 'b')], 1_000);
  client.submit([put('x', 'c')], 6_000);
  const sent = client.retry().flatMap((one) => (one.type === 'send' ? one.requests : []));
  expect(sent).toMatchObject([
    { seq: 1, time: 5_000 },
    { seq: 2, time: 5_000 },
    { seq: 3, time: 6_000 },
  ]);
});

test('[NC3] a replica confirms a higher version after its disk, and a lower one without taking it', () => {
  const seat = new Seat(0);
  const higher = seat.receive(1, { type: 'Write', version: version(5, 'soup') });
  expect([higher[0]?.type, higher.at(-1)?.type]).toEqual(['persist', 'send']);
  const lower = seat.receive(1, { type: 'Write', version: version(4, 'pizza') });
  expect(sentTo(1, lower)).toMatchObject([{ type: 'Written' }]);
  expect(seat.lunch).toBe('soup');
});

test('[NC3] two values with one stamp become equal', () => {
  const a = new Seat(0);
  const b = new Seat(1);
  a.receive(1, { type: 'Write', version: version(5, 'a!') });
  b.receive(0, { type: 'Write', version: version(5, 'b!') });
  repair(a, b, 1);
  expect([a.lunch, b.lunch]).toEqual(['b!', 'b!']);
});

test('[NC4] [K9] [K10] a write waits for W different members', () => {
  const seat = new Seat(0, { n: 5, switches: ['majorities'] });
  const written = { type: 'Written', client: c(0), seq: 1 } as const;
  const early = [
    ...seat.put(1, 'soup'),
    ...[1, 1, 9].flatMap((from) => seat.receive(from, written)),
  ];
  expect(results(early)).toEqual([]);
  expect(results(seat.receive(2, written))).toEqual([{ ok: true, value: 'soup' }]);
});

test('[NC4] [NC5] a read gives the highest version among R, and writes nothing back', () => {
  const seat = new Seat(0, { n: 5, switches: ['majorities'] });
  const found = (time: number, value: string) =>
    ({ type: 'Found', client: c(0), seq: 9, version: version(time, value) }) as const;
  seat.ask(9, { op: 'get', key: 'lunch' });
  expect(results(seat.receive(1, found(3, 'new')))).toEqual([]);
  expect(results(seat.receive(2, found(2, 'old')))).toEqual([{ ok: true, value: 'new' }]);
  expect(seat.lunch).toBeNull();
});

test('[NC6] a tombstone outlasts a restart, the value of the epoch before, and a repair', () => {
  const disk = new Map<string, Json>();
  for (const effect of new Seat(0, { base: 'tea' }).ask(5, { op: 'delete', key: 'lunch' })) {
    if (effect.type === 'persist') applyWrites(disk, effect.writes);
  }
  const a = new Seat(0, { base: 'tea', disk });
  const b = new Seat(1, { base: 'tea' });
  expect([a.lunch, b.lunch]).toEqual([null, 'tea']);
  repair(a, b, 1);
  expect([a.lunch, b.lunch]).toEqual([null, null]);
});

test('[NC6] the retry of a cas or an append that finds its own version changes nothing', () => {
  const seat = new Seat(0);
  const cas = { op: 'cas', key: 'lunch', expected: null, value: 'tea' } as const;
  const append = { op: 'append', key: 'lunch', value: '!' } as const;
  const effects = [seat.ask(1, cas), seat.ask(1, cas), seat.ask(2, append), seat.ask(2, append)];
  expect(results(effects.flat()).map(({ ok }) => ok)).toEqual([true, true, true, true]);
  expect(seat.lunch).toBe('tea!');
});

// These fill whole stores.
if (isFullSize) {
  test('[NC7] [NC8] two full replicas refuse their clients, and become equal in bounded parts', () => {
    const a = new Seat(0);
    const b = new Seat(1);
    for (const seat of [a, b]) {
      const writes = Array.from({ length: 32 }, (_, i) =>
        seat.ask(
          i + 1,
          { op: 'put', key: `${seat.i} ${i}`, value: longest },
          1,
          c(32 * seat.i + i),
        ),
      );
      expect(results(writes.flat()).at(-1)).toMatchObject({ error: 'state-full' });
    }
    const messages = repair(a, b, 16);
    expect(messages.filter((one) => !v.is(messageSchema, one))).toEqual([]);
    const bytes = messages.map((one) => JSON.stringify(one).length);
    expect(Math.max(...bytes)).toBeLessThan(limits.messageBytesMax);
    expect(a.service.store.entries()).toHaveLength(12);
    expect(a.service.digest()).toBe(b.service.digest());
    expect(results(a.ask(99, { op: 'delete', key: '1 0' }))).toMatchObject([{ ok: true }]);
  });

  test('[NC8] [NCI5] a store that began with more keys than the limit still answers a delete', () => {
    const service = testService();
    for (let i = 0; i < 17_000; i++) service.store.overwrite({ key: `${i}`, value: 'x' });
    const seat = new Seat(0, { n: 1, service });
    expect(results(seat.ask(1, { op: 'delete', key: '7' }))).toEqual([{ ok: true, value: 'x' }]);
  });

  test('[NC8] [K11] a seat that breaks the limit cannot fill the memory of another', () => {
    const seat = new Seat(0);
    for (let i = 0; i < 140; i++)
      seat.receive(1, { type: 'Write', version: version(1, longest, `${i}`) });
    expect(seat.replica.state.versions.totalBytes).toBeLessThanOrEqual(mergedBytesMax(2));
    expect(seat.receive(1, { type: 'Write', version: version(1, longest, 'more') })).toEqual([]);
  });
}

test('[NC8] [T10] two guests who overwrite each other cannot fill the store for a third', () => {
  const seat = new Seat(0, { n: 1 });
  const write = (time: number, key: string, member: number) =>
    results(seat.ask(time, { op: 'put', key, value: longest }, time, c(member)));
  for (let i = 0; i < 40; i++) for (const guest of [1, 2]) write(2 * i + guest, `${i}`, guest);
  expect(write(99, 'more', 1)).toMatchObject([{ error: 'state-full' }]);
  expect(write(99, 'more', 3)).toMatchObject([{ ok: true }]);
});

test('[NC7] a bucket that needs several messages is repaired part by part', () => {
  const a = new Seat(0, { n: 2 });
  const b = new Seat(1, { n: 2 });
  // The digests show which bucket a key is in.
  const isInFirstBucket = (key: string): boolean => {
    const probe = new Seat(0);
    probe.put(1, '', key);
    return probe.replica.state.versions.bucketDigests[0] !== 0;
  };
  const keys = Array.from({ length: 400 }, (_, i) => `k${i}`).filter(isInFirstBucket);
  const value = 'x'.repeat(limits.valueCharactersMax);
  for (const [i, key] of keys.entries()) a.ask(i + 1, { op: 'put', key, value }, 1, c(i));
  const parts = repair(a, b, 3).filter((one) => one.type === 'Repair' && one.upTo !== null);
  expect(parts.length).toBeGreaterThan(0);
  expect(b.service.store.entries()).toHaveLength(keys.length);
});

test('[NC7] [K11] repeated digests draw one repair in a heartbeat, and a repair out of turn no reply', () => {
  const a = new Seat(0);
  const b = new Seat(1);
  a.put(1, 'soup');
  const digests = sentTo(0, b.beat());
  const parts = sentTo(
    1,
    [...digests, ...digests].flatMap((one) => a.receive(1, one)),
  );
  expect(parts).toHaveLength(1);
  expect(parts.flatMap((one) => a.receive(1, { ...one, versions: [] } as StoreMessage))).toEqual(
    [],
  );
});

test('[NC9] a write is lost only if the winner was written without knowledge of it', () => {
  const a = new Seat(0);
  const b = new Seat(1);
  carry(a, b, a.put(1, 'tea'));
  a.put(2, 'soup');
  const [write] = sentTo(1, a.put(5, 'cake'));
  expect(notes(b.put(3, 'pizza'))).toMatchObject([{}, { note: 'overwritten', lead: 2 }]);
  expect(notes(b.receive(0, write as StoreMessage)).at(-1)).toMatchObject({
    note: 'lost',
    losingWrite: putSummary('lunch', 'pizza'),
    winningWrite: putSummary('lunch', 'cake'),
    time: 3,
    lead: 2,
  });
  expect(a.replica.state.lostWrites).toEqual([]);
});

test('[NC9] a write is lost also if its time is that of a write which the winner knew', () => {
  const a = new Seat(0);
  const b = new Seat(1);
  carry(a, b, a.ask(1, { op: 'put', key: 'lunch', value: 'tea' }, 1));
  // Its client's clock was set back, so only the number rises.
  a.ask(1, { op: 'put', key: 'lunch', value: 'soup' }, 2);
  carry(b, a, b.put(3, 'pizza'));
  expect(a.replica.state.lostWrites).toMatchObject([{ loser: { value: 'soup' } }]);
});

test('[NC10] no client can end the epoch, or write without a stamp', () => {
  const request = { client: c(0), seq: 1, ackedBelow: 1, command: put('x', '1') };
  const isTaken = (message: object) => v.is(noConsensus.clientMessage, message);
  expect(isTaken({ ...request, time: 1 })).toBe(true);
  expect(isTaken(request)).toBe(false);
  expect(isTaken({ ...request, time: 1, command: { op: 'stop', successor: 'x' } })).toBe(false);
});
