import { expect, test } from 'vitest';
import { socketQuotaLimits, SocketQuota } from '#signaling/limits/socket-quota.ts';
import { present } from '../setup/present.ts';

interface Holder {
  readonly address: string;
  readonly name: string;
}

const { perAddressMax, allMax } = socketQuotaLimits;

/** Everybody enters a room at once, except those who are named `idle`. */
function server() {
  const evicted: string[] = [];
  const quota = new SocketQuota<Holder>({
    isInRoom: ({ name }) => name !== 'idle',
    evict: ({ name }) => void evicted.push(name),
    now: () => 0,
  });
  /** Opens up to `wanted` sockets, until one is refused. Returns those that it got. */
  const connect = (address: string, name: string, wanted: number): Holder[] => {
    const holders: Holder[] = [];
    while (holders.length < wanted && quota.makeSpace(address)) {
      const holder = { address, name };
      quota.add(holder);
      holders.push(holder);
    }
    return holders;
  };
  return { quota, connect, evicted };
}

test.each([
  ['first', 2_000],
  ['later', 0],
])('[T8] a script that came %s closes no socket in a room of its address', (_when, parked) => {
  const { connect, evicted } = server();
  connect('hall', 'eve', parked);
  expect(connect('hall', 'student', 30)).toHaveLength(30);
  connect('hall', 'idle', 50);
  expect(connect('hall', 'eve', perAddressMax)).toHaveLength(perAddressMax - parked - 30);
  expect(new Set(evicted)).toEqual(new Set(['idle']));
  expect(connect('elsewhere', 'ana', 1)).toHaveLength(1);
});

test('an address whose sockets are all in rooms refuses a newcomer, until one of them has gone', () => {
  const { quota, connect } = server();
  const [first] = connect('hall', 'eve', perAddressMax);
  expect(connect('hall', 'late', 1)).toEqual([]);
  quota.remove(present(first));
  expect(connect('hall', 'late', 2)).toHaveLength(1);
});

test.each([
  { addresses: 4, left: perAddressMax },
  { addresses: 10, left: 600 },
  { addresses: 20, left: 60 },
  { addresses: 39, left: 1 },
])('[T8] $addresses addresses leave $left sockets for a hall elsewhere', ({ addresses, left }) => {
  const { connect } = server();
  for (let i = 0; i < addresses; i += 1) connect(`address ${i}`, 'eve', Infinity);
  expect(connect('hall', 'student', left)).toHaveLength(left);
});

test('[T8] a full server refuses, and a hall keeps all its sockets', () => {
  const { connect, evicted } = server();
  connect('hall', 'student', 1_500);
  let taken = 1_500;
  for (let i = 0; i < allMax; i += 1) taken += connect(`address ${i}`, 'eve', 1).length;
  expect([taken, evicted]).toEqual([allMax, []]);
});
