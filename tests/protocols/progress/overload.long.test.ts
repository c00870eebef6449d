/** K27 over the registry: an overload ends when its cause ends. The links are those of phones on one Wi-Fi. */
import { describe, expect, test } from 'vitest';
import type { ProtocolName } from '#protocols/registry.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { ClientCall } from '#runtime/simulator/clients.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { logProtocols } from '../fixtures/harnesses.ts';
import { put } from '../fixtures/ids.ts';
import { range } from './cluster.ts';
import { PhoneCluster } from './overload.ts';

const seats = 13;
const longest = 'x'.repeat(limits.roomCommandBytesMax - 'k12'.length);
/** As large on the air as 16,000 random Chinese characters. */
const essay = '字'.repeat(12_500);

// The small example has no flow control.
const protocols = bySuiteSize<readonly ProtocolName[]>({
  quick: ['raft', 'hotstuff'],
  full: logProtocols.filter((name) => name !== ('small' as string)),
});

function ask({ simulation: { clients } }: PhoneCluster, seat: number, value: string): ClientCall {
  clients.ask(seat, put(`k${seat}`, value));
  return clients.history.at(-1) as ClientCall;
}

/** One client sends the values, one after each `pause`. */
function paste(cluster: PhoneCluster, values: readonly string[], pause: number): ClientCall[] {
  const guest = cluster.afterLeader(seats - 1);
  cluster.write(guest);
  return values.map((value) => {
    cluster.run(pause);
    return ask(cluster, guest, value);
  });
}

function unansweredAfter(cluster: PhoneCluster, ticks: number, calls: ClientCall[]): number {
  const count = (): number => calls.filter(({ answeredAt }) => answeredAt === null).length;
  cluster.run(ticks, () => count() === 0);
  return count();
}

describe.each(protocols)('%s', (name) => {
  test('[K27] ten of a room’s longest commands a second are answered soon after the last', () => {
    const cluster = new PhoneCluster(name, seats);
    const calls = paste(
      cluster,
      range(60).map(() => longest),
      100,
    );
    expect(unansweredAfter(cluster, 15_000, calls)).toBe(0);
  });

  test('[K27] while there is no quorum, retries of long commands leave most of the air free', () => {
    const cluster = new PhoneCluster(name, seats);
    const present = range(6).map((places) => cluster.afterLeader(places));
    const absent = cluster.seats.filter((seat) => !present.includes(seat));
    for (const seat of absent) cluster.crash(seat);
    const calls = present
      .slice(-2)
      .flatMap((seat) => range(40).map(() => ask(cluster, seat, longest)));
    cluster.run(20_000);
    const before = cluster.bytesSent;
    cluster.run(30_000);
    expect((cluster.bytesSent - before) / 30).toBeLessThan(200_000);
    for (const machine of absent) cluster.act({ type: 'restart', machine });
    expect(unansweredAfter(cluster, 60_000, calls)).toBe(0);
  });
});

/** These send a proposal to all at once, and have no allowance for its size. A room's limit protects them. */
const needLimit: readonly ProtocolName[] = ['zab', 'paxos', 'multipaxos', 'fastpaxos'];

test.each(protocols.filter((name) => !needLimit.includes(name)))(
  '[K27] %s: five commands that each take a timeout to send are answered within 30 s',
  (name) => {
    const cluster = new PhoneCluster(name, seats);
    const calls = paste(
      cluster,
      range(5).map(() => essay),
      1_000,
    );
    expect(unansweredAfter(cluster, 30_000, calls)).toBe(0);
  },
);
