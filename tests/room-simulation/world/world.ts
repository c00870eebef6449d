/** A signaling server and any number of devices in one process, under one virtual clock and one seed. */
import { createHash } from 'node:crypto';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { InspectedReplica } from '#runtime/tab/replica/replica-process.ts';
import { SimulatedBrowser } from './browser.ts';
import { SimulatedCodeCache } from './code-cache.ts';
import { SimulatedDevice, defaultDeviceTraits, type DeviceTraits } from './device.ts';
import { SimulatedKeys } from './keys.ts';
import { SimulatedPeerServer } from './peer-server.ts';
import { VirtualScheduler } from './scheduler.ts';
import { SimulatedServer } from './server.ts';
import { venues, type Venue } from './venue.ts';
import type { SimulatedPeerConnection } from './web-rtc.ts';
import { Bottleneck, type AccessPoint } from './wifi.ts';

export class SimulatedWorld {
  readonly seed: number;
  readonly venue: Venue;
  readonly scheduler = new VirtualScheduler();
  readonly keys = new SimulatedKeys();
  readonly server: SimulatedServer;
  readonly peerServer: SimulatedPeerServer;
  /** The addresses of all STUN and TURN servers that any page has given to WebRTC. */
  readonly usedIceServers = new Set<string>();
  /** By the numbers that stand for their offers and answers. */
  readonly attempts: SimulatedPeerConnection[] = [];
  /** Those with a browser. */
  readonly devices: SimulatedDevice[] = [];
  /** The limit on commands, for the devices that are added from now on. */
  commandBytesMax: number = limits.roomCommandBytesMax;
  readonly #accessPoints: AccessPoint[] = [];
  readonly #trace = createHash('sha1');

  constructor(seed: number, venue: Venue = venues.ideal) {
    this.seed = seed;
    this.venue = venue;
    this.server = new SimulatedServer(
      this,
      new SimulatedDevice('server', this, defaultDeviceTraits),
    );
    this.peerServer = new SimulatedPeerServer(
      new SimulatedDevice('PeerServer', this, defaultDeviceTraits),
    );
  }

  accessPointAt(number: number): AccessPoint {
    const { wifi } = this.venue;
    return (this.#accessPoints[number] ??= {
      ...wifi,
      air: new Bottleneck(this.scheduler, wifi.airKBps),
    });
  }

  /** A browser on a new device. `name` must be new too. */
  addBrowser(name: string, traits: Partial<DeviceTraits> = {}): SimulatedBrowser {
    const device = new SimulatedDevice(name, this, { ...defaultDeviceTraits, ...traits });
    this.devices.push(device);
    const code = new SimulatedCodeCache(device, this.server.thread.device, this.venue.code);
    return new SimulatedBrowser(device, code);
  }

  /** The true state of every replica that runs now. */
  inspectReplicas(): readonly InspectedReplica[] {
    return this.devices.flatMap(({ replicas }) =>
      [...replicas].flatMap((replica) => replica.inspect() ?? []),
    );
  }

  /** A message of this size enters the network now. */
  noteMessage(bytes: number): void {
    this.#trace.update(`${this.scheduler.now} ${bytes};`);
  }

  /** 16 hex digits over the time and the size of every message so far, and the number of tasks. */
  get digest(): string {
    return this.#trace.copy().update(`${this.scheduler.tasks}`).digest('hex').slice(0, 16);
  }
}
