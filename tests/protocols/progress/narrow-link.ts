/** Measures what a replica receives while it catches up over a downlink with little bandwidth. */
import { createHash } from 'node:crypto';
import type { ProtocolName } from '#protocols/registry.ts';
import { EnvelopeCodec } from '#runtime/host/wire/envelope-codec.ts';
import type { Envelope } from '#runtime/host/environment.ts';
import type { Packet } from '#runtime/simulator/packets.ts';
import { harnessOf } from '../fixtures/harnesses.ts';
import { put } from '../fixtures/ids.ts';
import { ProgressCluster, range } from './cluster.ts';

export interface CatchUpSetting {
  readonly protocol: ProtocolName;
  /** At least 4. */
  readonly seats: number;
  /** The replica misses so many writes. */
  readonly writes: number;
  /** So many of them are sent at once, and may share a batch. Default: 1. */
  readonly burst?: number;
  /** The length of each value. Values are random text. */
  readonly characters: number;
  /** The writes go to so many keys in turn. Default: 24. */
  readonly keys?: number;
  /**
   * Entries, slots or blocks between two checkpoints. The others then restart after the writes, so they keep no older
   * history. Default: the protocol's own number, and no restart.
   */
  readonly checkpointEvery?: number;
  /** The replica that goes away is the leader, so it also misses a change of leader. */
  readonly wasLeader?: boolean;
  readonly seed?: number;
}

export interface CatchUpCost {
  /** Virtual time from the restart until the replica is level, in steps of 100; infinite after five minutes. */
  readonly ms: number;
  /** Encoded bytes that were sent to it until then, including those that still wait for the link. */
  readonly bytes: number;
  /** Whether it took a snapshot or a certified state in place of some history. */
  readonly hasInstalled: boolean;
}

/**
 * Crashes one replica, lets the others write, and restarts it. The pace is Wi-Fi, and links take 10 ms.
 *
 * @param kBPerSecond of the replica's downlink; `Infinity` for a fast link
 */
export function measureCatchUp(setting: CatchUpSetting, kBPerSecond: number): CatchUpCost {
  const { protocol, seats, checkpointEvery = 0, seed = 1 } = setting;
  let hasInstalled = false;
  const cluster = new ProgressCluster(
    protocol,
    { nodes: seats, seed, snapshots: { every: checkpointEvery, kept: 0 } },
    {
      checkers: 'off',
      trace: ({ effects }) => {
        hasInstalled ||= effects.some(({ type }) => type === 'restore');
      },
    },
  );
  cluster.write(0);
  const away = cluster.afterLeader(setting.wasLeader ? 0 : seats - 1);
  cluster.crash(away);
  writeHistory(cluster, cluster.others(away), setting);

  const goal = Math.max(...cluster.others(away).map((seat) => cluster.commitIndex(seat)));
  const isLevel = (): boolean => cluster.commitIndex(away) >= goal;
  const link = limitDownlink(cluster, protocol, away, kBPerSecond);
  const since = cluster.now;
  cluster.act({ type: 'restart', machine: away });
  hasInstalled = false;
  while (!isLevel() && cluster.now < since + 300_000) cluster.run(100);
  return { ms: isLevel() ? cluster.now - since : Infinity, bytes: link.bytes, hasInstalled };
}

function writeHistory(
  cluster: ProgressCluster,
  present: readonly number[],
  { writes, characters, keys = 24, burst = 1, checkpointEvery }: CatchUpSetting,
): void {
  const { clients } = cluster.simulation;
  for (const i of range(writes)) {
    const value = noise(`${i}`, characters, 'base64url');
    // Three clients write, since each has only a quota of the store.
    clients.ask(present[i % 3] as number, put(`k${i % keys}`, value));
    if ((i + 1) % burst > 0) continue;
    cluster.run(60_000, () => clients.history.at(-1)?.answeredAt !== null);
  }
  for (const machine of checkpointEvery ? present : []) {
    cluster.run(500);
    cluster.crash(machine);
    cluster.act({ type: 'restart', machine });
  }
  cluster.run(8_000);
}

function noise(seed: string, length: number, encoding: 'hex' | 'base64url'): string {
  const hash = createHash('shake256', { outputLength: length });
  return hash.update(seed).digest(encoding).slice(0, length);
}

/** Simulated signatures would compress better than real ones. */
function withRandomSignatures(envelope: Envelope<unknown>): Envelope<unknown> {
  const replace = (key: string, value: unknown): unknown =>
    typeof value === 'string' && /signature/i.test(key) ? noise(value, value.length, 'hex') : value;
  return JSON.parse(JSON.stringify(envelope, replace)) as Envelope<unknown>;
}

const packetBytes = 1_200;
const queueBytesMax = 2 ** 23;
const stepMs = 5;

/**
 * From now on all senders share the downlink of `machine`, packet by packet. Each keeps its order, and queues at most
 * 8 MiB, as the mesh does. An envelope arrives with its last byte. Returns a live count of the bytes sent.
 */
function limitDownlink(
  { simulation: { network, queue } }: ProgressCluster,
  protocol: ProtocolName,
  machine: number,
  kBPerSecond: number,
): { readonly bytes: number } {
  const link = { bytes: 0 };
  const codec = new EnvelopeCodec(harnessOf(protocol).protocol);
  const queues = new Map<number, { left: number; readonly packet: Packet }[]>();
  const send = network.send.bind(network);
  network.send = (from, to, packet) => {
    if (to !== machine || from === to || packet.type !== 'envelope') return send(from, to, packet);
    const waiting = queues.get(from) ?? [];
    if (waiting.reduce((sum, { left }) => sum + left, 0) > queueBytesMax) return;
    const encoded = codec.encode(withRandomSignatures(packet.envelope));
    const left = encoded.reduce((sum, { length }) => sum + length, 0);
    queues.set(from, [...waiting, { left, packet }]);
    link.bytes += left;
  };
  const transmit = (): boolean => {
    let budget = stepMs * kBPerSecond;
    // A sender that has more goes to the end of the map, so this loop meets it again.
    for (const [from, waiting] of queues) {
      const [first] = waiting;
      if (!first || budget <= 0) break;
      const bytes = Math.min(first.left, budget, packetBytes);
      first.left -= bytes;
      budget -= bytes;
      if (first.left === 0) {
        waiting.shift();
        send(from, machine, first.packet);
      }
      queues.delete(from);
      if (waiting.length > 0) queues.set(from, waiting);
    }
    queue.after(stepMs, transmit);
    return false;
  };
  transmit();
  return link;
}
