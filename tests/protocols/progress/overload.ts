/** A cluster of cores on phones' links. It is much quicker than a simulated room, but has no loss and no cost of work. */
import { defaultRoomSwitches, type ProtocolName } from '#protocols/registry.ts';
import { ProgressCluster } from './cluster.ts';

const stepMs = 10;
/** What a phone sends or receives in a step, and what the access point carries: the rates of the venue `classroom`. */
const linkBytesPerStep = 250 * stepMs;
const airBytesPerStep = 1_500 * stepMs;
const packetBytes = 1_250;

/** Roughly the bytes of `data` on the air. Values and signatures do not compress, and all else does. */
function payloadBytesOf(data: unknown, key = ''): number {
  if (key === 'signature') return 64;
  if (typeof data === 'string') return key === 'value' ? Buffer.byteLength(data) : 1;
  if (typeof data !== 'object' || data === null) return 1;
  return Object.entries(data).reduce((sum, [name, part]) => sum + payloadBytesOf(part, name), 0);
}

interface Link {
  readonly from: number;
  readonly to: number;
  readonly waiting: { bytesLeft: number; readonly deliver: () => void }[];
}

export class PhoneCluster extends ProgressCluster {
  /** All that replicas and clients have handed to their links. */
  bytesSent = 0;
  /** The links that have something to send. The one whose turn is next comes first. */
  readonly #busyLinks = new Map<string, Link>();

  /** Has the switches that every room has. */
  constructor(name: ProtocolName, nodes: number) {
    const switches = [...defaultRoomSwitches(name)];
    super(name, { nodes, switches }, { checkers: 'off' });
    const { network, queue } = this.simulation;
    const send = network.send.bind(network);
    network.send = (sender, receiver, packet) => {
      const deliver = (): void => send(sender, receiver, packet);
      // The addresses of clients follow those of the seats. Each client shares the phone of its seat.
      const from = sender % nodes;
      const to = receiver % nodes;
      if (from === to) return deliver();
      const link = this.#busyLinks.get(`${from} ${to}`) ?? { from, to, waiting: [] };
      this.#busyLinks.set(`${from} ${to}`, link);
      const bytesLeft = 100 + payloadBytesOf(packet);
      link.waiting.push({ bytesLeft, deliver });
      this.bytesSent += bytesLeft;
    };
    const step = (): boolean => {
      this.#transmit();
      queue.after(stepMs, step);
      return false;
    };
    step();
  }

  #transmit(): void {
    const uplinks = this.seats.map(() => linkBytesPerStep);
    const downlinks = [...uplinks];
    let air = airBytesPerStep;
    // A link that has more goes to the end of the map, so this loop meets it again.
    for (const [key, link] of this.#busyLinks) {
      const { from, to, waiting } = link;
      const [first] = waiting;
      if (!first || air === 0) break;
      const uplink = uplinks[from] ?? 0;
      const downlink = downlinks[to] ?? 0;
      const bytes = Math.min(first.bytesLeft, packetBytes, uplink, downlink, air);
      if (bytes === 0) continue;
      uplinks[from] = uplink - bytes;
      downlinks[to] = downlink - bytes;
      air -= bytes;
      first.bytesLeft -= bytes;
      if (first.bytesLeft === 0) {
        waiting.shift();
        first.deliver();
      }
      this.#busyLinks.delete(key);
      if (waiting.length > 0) this.#busyLinks.set(key, link);
    }
  }
}
