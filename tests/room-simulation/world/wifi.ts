/** Packets on a Wi-Fi: they wait for the sender's uplink, the shared air and the receiver's downlink, and some are lost. */
import type { SeededRandom } from '#runtime/simulator/random.ts';
import type { Pipe, SimulatedConnection } from './connection.ts';
import type { SimulatedDevice } from './device.ts';
import type { VirtualScheduler } from './scheduler.ts';

export interface WifiConfig {
  /** What the access point carries for all devices together, in kB/s. A packet between two of its phones counts once. */
  readonly airKBps: number;
  /** From device to device, without the time in queues. Each packet draws its delay from this range. */
  readonly delayMsMin: number;
  readonly delayMsMax: number;
  readonly lossPerMille: number;
}

/** A message has packets of its own, each with at most this payload and with headers of this size. */
const payloadBytesMax = 1_200;
const headerBytes = 100;
/** Packets of one pipe in the queues. It stands for congestion control: busy pipes share a bottleneck equally. */
const queuedPacketsMax = 4;

/** The wait after `failures` earlier failures in a row. Chromium's data channels stop doubling at about 3 s too. */
export const retransmitMsAfter = (failures: number): number => 400 * 2 ** Math.min(failures, 3);

const packetsFor = (bytes: number): number => Math.max(1, Math.ceil(bytes / payloadBytesMax));

/** A message of `bytes`, with the headers of its packets. */
export const bytesOnAir = (bytes: number): number => bytes + headerBytes * packetsFor(bytes);

/** A queue that is served at a fixed rate. */
export class Bottleneck {
  /** All that has entered it, with headers and retransmissions. */
  bytes = 0;
  readonly #scheduler: VirtualScheduler;
  readonly #kBps: number;
  #freeAt = 0;

  constructor(scheduler: VirtualScheduler, kBps: number) {
    this.#scheduler = scheduler;
    this.#kBps = kBps;
  }

  carry(bytes: number, done: () => void): void {
    const { now } = this.#scheduler;
    this.bytes += bytes;
    this.#freeAt = Math.max(now, this.#freeAt) + bytes / this.#kBps;
    this.#scheduler.after(this.#freeAt - now, done);
  }
}

export interface AccessPoint extends WifiConfig {
  readonly air: Bottleneck;
}

interface Message {
  readonly arrive: () => void;
  packetsMissing: number;
}

interface Packet {
  readonly message: Message;
  readonly bytes: number;
  readonly losses: number;
  readonly onSent?: (() => void) | undefined;
}

/** One direction of a connection of which at least one end is on the Wi-Fi. */
export class WifiPipe implements Pipe {
  /** All that it has sent, with headers and retransmissions. */
  bytes = 0;
  readonly #connection: SimulatedConnection;
  readonly #scheduler: VirtualScheduler;
  readonly #wifi: WifiConfig;
  readonly #path: readonly Bottleneck[];
  readonly #random: SeededRandom;
  readonly #unsent: Packet[] = [];
  readonly #undelivered: Message[] = [];
  #queued = 0;
  #isBackingOff = false;

  constructor(
    connection: SimulatedConnection,
    from: SimulatedDevice,
    to: SimulatedDevice,
    random: SeededRandom,
  ) {
    this.#connection = connection;
    this.#scheduler = from.scheduler;
    this.#wifi = from.accessPoint;
    const airs = new Set([from, to].map(({ uplink, accessPoint }) => uplink && accessPoint.air));
    this.#path = [from.uplink, ...airs, to.downlink].filter((hop) => hop !== null);
    this.#random = random;
  }

  /** Whether it has found the path closed, and waits for its next retransmission. */
  get isBackingOff(): boolean {
    return this.#isBackingOff;
  }

  send(arrive: () => void, bytes = 0, onSent?: () => void): void {
    if (this.#connection.isDead) return;
    const count = packetsFor(bytes);
    const message = { arrive, packetsMissing: count };
    this.#undelivered.push(message);
    for (let i = 0; i < count; i++) {
      this.#unsent.push({
        message,
        bytes: headerBytes + Math.min(payloadBytesMax, bytes - i * payloadBytesMax),
        losses: 0,
        onSent: i === count - 1 ? onSent : undefined,
      });
    }
    this.#pump();
  }

  #pump(): void {
    if (this.#isBackingOff || this.#unsent.length === 0) return;
    if (!this.#connection.isPassable) return this.#backOff(0);
    for (const packet of this.#unsent.splice(0, queuedPacketsMax - this.#queued)) {
      this.#queued++;
      this.bytes += packet.bytes;
      packet.onSent?.();
      this.#forward(packet, 0);
    }
  }

  /** Nothing passes. The sender learns of the end of that only at its next retransmission. */
  #backOff(failures: number): void {
    this.#isBackingOff = true;
    this.#scheduler.after(retransmitMsAfter(failures), () => {
      if (this.#connection.isDead) return;
      if (!this.#connection.isPassable) return this.#backOff(failures + 1);
      this.#isBackingOff = false;
      this.#pump();
    });
  }

  #forward(packet: Packet, hop: number): void {
    const bottleneck = this.#path[hop];
    if (bottleneck) return bottleneck.carry(packet.bytes, () => this.#forward(packet, hop + 1));
    const { lossPerMille, delayMsMin, delayMsMax } = this.#wifi;
    if (this.#random.chance(lossPerMille)) this.#resendLater(packet);
    else {
      const delayMs = this.#random.between(delayMsMin, delayMsMax);
      this.#scheduler.after(delayMs, () => this.#receive(packet));
    }
    this.#queued--;
    this.#pump();
  }

  #resendLater({ message, bytes, losses }: Packet): void {
    this.#scheduler.after(retransmitMsAfter(losses), () => {
      this.#unsent.unshift({ message, bytes, losses: losses + 1 });
      this.#pump();
    });
  }

  /** A missing packet holds up all later messages. */
  #receive({ message }: Packet): void {
    if (this.#connection.isDead) return;
    message.packetsMissing--;
    while (this.#undelivered[0]?.packetsMissing === 0) {
      // Each message is a task of its own.
      this.#scheduler.after(0, this.#undelivered[0].arrive);
      this.#undelivered.shift();
    }
  }
}
