import { expect, test } from 'vitest';
import { clientId, type ReplicaId } from '#protocols/shared/contract/ids.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';
import type { TracedEffect, TraceEvent } from '#runtime/host/trace/trace.ts';
import { StorePublisher, storeEntriesPublishedMax } from '#runtime/tab/replica/store-publisher.ts';

const replica = 'a'.repeat(32) as ReplicaId;
const client = clientId(replica, '0'.repeat(8));

const step = (effects: readonly TracedEffect<never, never>[]): TraceEvent<never, never> => ({
  replica,
  incarnation: 1,
  number: 1,
  at: 0,
  lamport: 1,
  clock: [],
  cause: { type: 'wake', elapsedTicks: 0 },
  effects,
});

test('screens get the last written entries, the newest first, and the total number', () => {
  const service = new Service();
  const publisher = new StorePublisher(service);
  const put = (seq: number, key: string): void => {
    const command = { op: 'put', key, value: String(seq) } as const;
    const { result } = service.execute({ client, seq, ackedBelow: seq, command }, seq);
    publisher.add(step([{ type: 'apply', index: seq, command, result }]));
  };
  const shown = (now: number): string[] =>
    publisher.nextReport(now)?.entries.map(([key]) => key) ?? [];

  for (let seq = 1; seq <= 300; seq++) put(seq, `key ${String(seq).padStart(3, '0')}`);
  put(301, 'a fresh write');
  put(302, 'key 007');
  const first = publisher.nextReport(1_000);
  expect(first?.total).toBe(301);
  expect(first?.entries).toHaveLength(storeEntriesPublishedMax);
  expect(first?.entries.slice(0, 3)).toEqual([
    ['key 007', '302'],
    ['a fresh write', '301'],
    ['key 300', '300'],
  ]);
  expect(publisher.nextReport(5_000)).toBeNull();

  const command = { op: 'delete', key: 'key 007' } as const;
  const { result } = service.execute({ client, seq: 303, ackedBelow: 303, command }, 303);
  publisher.add(step([{ type: 'apply', index: 303, command, result }]));
  expect(shown(9_000).slice(0, 2)).toEqual(['a fresh write', 'key 300']);
});
