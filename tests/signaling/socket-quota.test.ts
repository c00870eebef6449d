import { expect, test } from 'vitest';
import { socketQuotaLimits, SocketQuota } from '#signaling/network/socket-quota.ts';

interface Holder {
  readonly address: string;
  readonly name: string;
}

/** Everybody enters a room at once. */
function server() {
  const open = new Set<Holder>();
  const evict = (holder: Holder): void => void open.delete(holder);
  const quota = new SocketQuota<Holder>({ isInRoom: () => true, evict, now: () => 0 });
  const connect = (address: string, name: string): boolean => {
    if (!quota.makeSpace(address)) return false;
    const holder = { address, name };
    quota.add(holder);
    open.add(holder);
    return true;
  };
  const count = (name: string): number => [...open].filter((one) => one.name === name).length;
  return { connect, count };
}

test('[T8] a guest with many rooms gets the share of its address, and neither locks out nor pushes out its hall', () => {
  const { connect, count } = server();
  for (let i = 0; i < 64; i += 1) connect('hall', 'student');
  for (let i = 0; i < 5_000; i += 1) connect('hall', 'eve');
  expect(count('student')).toBe(64);
  expect(count('eve')).toBe(socketQuotaLimits.perAddressMax - 64);
  expect(connect('hall', 'late') || connect('hall', 'late')).toBe(true);
  expect(connect('elsewhere', 'ana')).toBe(true);
});

test('[T8] ten addresses do not fill the server: it takes sockets from the largest for a hall elsewhere', () => {
  const { connect, count } = server();
  for (let i = 0; i < socketQuotaLimits.allMax; i += 1) connect(`address ${i % 10}`, 'eve');
  for (let i = 0; i < 300; i += 1) connect('hall', 'student');
  expect([count('student'), count('eve')]).toEqual([300, socketQuotaLimits.allMax - 300]);
});

test('a full server refuses', () => {
  const { connect } = server();
  for (let i = 0; i < socketQuotaLimits.allMax; i += 1) connect(`address ${i}`, 'one');
  expect(connect('hall', 'late')).toBe(false);
});
