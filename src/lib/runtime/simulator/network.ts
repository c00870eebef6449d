/**
 * A packet network between numbered endpoints. Each packet has its own delay. Each path has its own random generator,
 * so traffic on one path does not change another.
 */
import type { PathFaults, ScriptStep, ScriptWorld } from '#protocols/shared/checking/schedule.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { Envelope } from '#runtime/host/environment.ts';
import type { FaultCounts } from './faults/counts.ts';
import {
  pickMessageInTransit,
  type Packet,
  type SentPacket,
  type PacketInTransit,
} from './packets.ts';
import type { EventQueue } from './event-queue.ts';
import { SeededRandom } from './random.ts';
import { envelopePart } from '#runtime/host/wire/envelope-part.ts';

export type SimulatedNetworkOptions = ScriptWorld['network'];

/** Delays of a network without faults. */
export const faultFreeNetwork: SimulatedNetworkOptions = {
  delayMin: 1,
  delayMean: 4,
  lossPerMille: 0,
  repeatPerMille: 0,
  pathCapacity: 0,
};

interface Path {
  readonly from: number;
  readonly to: number;
  readonly random: SeededRandom;
  cut: boolean;
  cloggedUntil: number;
  faults: PathFaults | null;
  /** The packets in flight, in the order in which they were sent. */
  readonly transit: PacketInTransit[];
  /** The latest arrival so far. A packet that arrives earlier has overtaken another. */
  lastArrival: number;
  /** The newest packets that were sent, also those that were lost; the oldest first. */
  readonly sent: SentPacket[];
  blocks: Block[];
}

interface Block {
  /** The names of the blocked messages; `null` blocks all. */
  readonly messages: readonly string[] | null;
  readonly until: Ticks;
}

/** Each path keeps its latest packets for replay: at least this many, and at most twice as many. */
const rememberedMin = 400;

/** The maximum extra delay of a reordered packet, the same as in a room. */
const reorderTicks = 120;

interface Filter {
  readonly from: number | null;
  readonly to: number | null;
  readonly message: string;
}

export interface SimulatedNetworkContext {
  readonly queue: EventQueue;
  readonly counts: FaultCounts;
  readonly seed: number;
  readonly endpoints: number;
  /** The number of machines, which are the first endpoints. Packets between them take `flightTicks` longer. */
  readonly machines: number;
  readonly flightTicks: Ticks;
  readonly nameOf: (message: unknown) => string;
  readonly deliver: (transit: PacketInTransit) => boolean;
}

export class SimulatedNetwork {
  options: SimulatedNetworkOptions;
  readonly #context: SimulatedNetworkContext;
  readonly #paths: Path[];
  #filters: Filter[] = [];
  /** When the network was frozen, or `null` if it is not. During a freeze, packets between machines wait. */
  frozenAt: Ticks | null = null;
  /** Whether packets are delivered despite the freeze, each after one tick. */
  isFlowing = false;
  #sent = 0;
  readonly #listeners: ((from: number, envelope: Envelope<unknown>) => void)[] = [];

  constructor(options: SimulatedNetworkOptions, context: SimulatedNetworkContext) {
    this.options = options;
    this.#context = context;
    const { endpoints, seed } = context;
    this.#paths = Array.from({ length: endpoints * endpoints }, (_, i) => {
      const from = Math.floor(i / endpoints);
      const to = i % endpoints;
      const random = new SeededRandom(seed, `network/${from}/${to}`);
      return {
        from,
        to,
        random,
        cut: false,
        cloggedUntil: 0,
        faults: null,
        transit: [],
        lastArrival: 0,
        sent: [],
        blocks: [],
      };
    });
  }

  send(from: number, to: number, packet: Packet): void {
    const { counts } = this.#context;
    const { lossPerMille, repeatPerMille } = this.options;
    const path = this.#path(from, to);
    this.#remember(path, packet);
    const passed = this.#filters.length > 0 ? this.#filtered(path, packet) : packet;
    if (!passed) return;
    if (path.random.chance(lossPerMille + (path.faults?.loss ?? 0))) {
      counts.F2++;
      return;
    }
    this.#transmit(path, passed);
    if (path.random.chance(repeatPerMille + (path.faults?.duplicate ?? 0))) {
      counts.F3++;
      this.#transmit(path, passed);
    }
  }

  /** Blocks all packets from `from` to `to`, including those in transit. */
  cut(from: readonly number[], to: readonly number[]): void {
    for (const path of this.#between(from, to)) path.cut = true;
  }

  mend(from: readonly number[], to: readonly number[]): void {
    for (const path of this.#between(from, to)) path.cut = false;
  }

  clog(from: number, to: number, ticks: number): void {
    for (const path of this.#between([from], [to])) {
      path.cloggedUntil = this.#context.queue.now + ticks;
    }
  }

  unclog(from: readonly number[], to: readonly number[]): void {
    for (const path of this.#between(from, to)) path.cloggedUntil = 0;
  }

  setFaults(from: readonly number[], to: readonly number[], faults: PathFaults | null): void {
    for (const path of this.#between(from, to)) path.faults = faults;
  }

  faultsOf(from: number, to: number): Readonly<Pick<Path, 'cut' | 'faults'>> {
    return this.#path(from, to);
  }

  /** The packets between machines, path by path. */
  get transit(): readonly PacketInTransit[] {
    const all: PacketInTransit[] = [];
    for (const path of this.#paths) {
      if (this.#isInner(path)) for (const one of path.transit) all.push(one);
    }
    return all;
  }

  /** Whether any packet in flight is neither held nor frozen. */
  get isBusy(): boolean {
    return this.#paths.some(({ transit }) => transit.some((one) => !this.#waits(one)));
  }

  /** Ends the freeze. Each packet arrives after the rest of its delay. */
  unfreeze(): void {
    const { now } = this.#context.queue;
    const since = this.frozenAt ?? now;
    this.frozenAt = null;
    for (const one of this.transit) {
      this.#replace(one, { dueAt: now + Math.max(1, one.dueAt - Math.max(since, one.sentAt)) });
    }
  }

  deliverAll(): void {
    this.isFlowing = true;
    for (const one of this.transit) this.#replace(one, { dueAt: this.#context.queue.now });
  }

  dropAll(): void {
    for (const one of this.transit) if (!one.isHeld) this.#remove(one);
  }

  /** Duplicates, drops, delivers, holds or releases the `nth` packet in flight on a path, if there is one. */
  handle({ type, from, to, nth }: Extract<ScriptStep, { nth: number }>): void {
    const [path] = this.#between([from], [to]);
    const one = path?.transit[nth];
    if (!path || !one) return;
    if (type === 'repeat') this.#schedule(path, { ...one, id: ++this.#sent });
    else if (type === 'drop') this.#remove(one);
    else if (type === 'deliver') this.#deliver(path, one);
    else this.#replace(one, { isHeld: type === 'hold' });
  }

  /** Takes the in-flight message that matches `where` out of its packet, and applies `fate` to it. */
  pick({ from, to, where, fate }: Extract<ScriptStep, { type: 'pick' }>): void {
    const [path] = this.#between([from], [to]);
    const found = path && pickMessageInTransit(path.transit, where);
    if (!found) return;
    const { one, picked, rest } = found;
    if (rest) this.#replace(one, { packet: rest });
    else this.#remove(one);
    if (fate === 'deliver' && !path.cut) this.#context.deliver({ ...one, packet: picked });
  }

  filter(filter: Filter): void {
    this.#filters.push(filter);
  }

  /** Ends all filters and blocks. */
  unfilter(): void {
    this.#filters = [];
    for (const path of this.#paths) path.blocks = [];
  }

  block({ from, to, messages, ticks }: Extract<ScriptStep, { type: 'block' }>): void {
    const { now } = this.#context.queue;
    for (const path of this.#between(from, to)) {
      path.blocks = path.blocks.filter(({ until }) => until > now);
      path.blocks.push({ messages, until: now + ticks });
    }
  }

  /** Delivers old packets again, including lost ones. They ignore cuts, as if they had passed before the cut. */
  echo({ from, to, since, until }: Extract<ScriptStep, { type: 'echo' }>): void {
    const { queue, counts, deliver } = this.#context;
    const dueAt = queue.now;
    for (const { at: sentAt, packet } of this.sentOn(from, to)) {
      if (sentAt < since || sentAt > until) continue;
      const ticks = dueAt - sentAt;
      const one = { id: ++this.#sent, from, to, packet, sentAt, ticks, dueAt, isHeld: false };
      counts.echoed++;
      queue.at(dueAt, () => deliver(one));
    }
  }

  /** The packets recently sent on this path, oldest first. */
  sentOn(from: number, to: number): readonly SentPacket[] {
    return this.#between([from], [to])[0]?.sent ?? [];
  }

  /** `listener` gets every packet between machines when it is sent. */
  listen(listener: (from: number, envelope: Envelope<unknown>) => void): void {
    this.#listeners.push(listener);
  }

  /**
   * Ends the network-wide faults, but not those of single links. The minimum delay stays, up to a limit with which
   * elections still succeed.
   */
  calm(): void {
    const delayMin = Math.min(25, Math.max(faultFreeNetwork.delayMin, this.options.delayMin));
    this.options = { ...faultFreeNetwork, delayMin };
  }

  #path(from: number, to: number): Path {
    return this.#paths[from * this.#context.endpoints + to] as Path;
  }

  #between(from: readonly number[], to: readonly number[]): Path[] {
    const exists = (a: number, b: number) => a !== b && Math.max(a, b) < this.#context.endpoints;
    return from.flatMap((a) => to.flatMap((b) => (exists(a, b) ? this.#path(a, b) : [])));
  }

  #isInner({ from, to }: Path | PacketInTransit): boolean {
    return Math.max(from, to) < this.#context.machines;
  }

  #waits(one: PacketInTransit): boolean {
    return one.isHeld || (this.frozenAt !== null && !this.isFlowing && this.#isInner(one));
  }

  #remember({ from, sent }: Path, packet: Packet): void {
    if (sent.length >= 2 * rememberedMin) sent.splice(0, rememberedMin);
    sent.push({ at: this.#context.queue.now, packet });
    if (packet.type !== 'envelope') return;
    for (const listener of this.#listeners) listener(from, packet.envelope);
  }

  #transmit(path: Path, packet: Packet): void {
    const { queue, counts } = this.#context;
    const { pathCapacity } = this.options;
    if (pathCapacity > 0 && path.transit.length >= pathCapacity) {
      counts.F6++;
      return;
    }
    // During a freeze the user delivers packets by hand, so drop those that a cut would stop anyway.
    if (path.cut && this.frozenAt !== null) return;
    const ticks = this.#delay(path);
    const dueAt = queue.now + ticks;
    if (ticks > 1) counts.F1++;
    if (dueAt < path.lastArrival) counts.F4++;
    else path.lastArrival = dueAt;
    const { from, to } = path;
    const id = ++this.#sent;
    this.#schedule(path, { id, from, to, packet, sentAt: queue.now, ticks, dueAt, isHeld: false });
  }

  #delay(path: Path): Ticks {
    const isInner = this.#isInner(path);
    if (this.frozenAt !== null && (this.isFlowing || !isInner)) return 1;
    const { random, faults } = path;
    const { delayMin, delayMean } = this.options;
    const usual =
      delayMin + random.exponential(delayMean) + (isInner ? this.#context.flightTicks : 0);
    if (!faults) return usual;
    const late = random.chance(faults.reorder) ? reorderTicks : 0;
    return usual + faults.delay + random.between(0, faults.jitter + late);
  }

  #schedule(path: Path, one: PacketInTransit, place = path.transit.length): void {
    const { queue } = this.#context;
    path.transit[place] = one;
    queue.at(Math.max(queue.now, one.dueAt), () => this.#arrive(path, one));
  }

  #replace(one: PacketInTransit, change: Partial<PacketInTransit>): void {
    const path = this.#path(one.from, one.to);
    this.#schedule(path, { ...one, ...change }, path.transit.indexOf(one));
  }

  #remove(one: PacketInTransit): void {
    const { transit } = this.#path(one.from, one.to);
    if (transit[0] === one) transit.shift();
    else transit.splice(transit.indexOf(one), 1);
  }

  #arrive(path: Path, one: PacketInTransit): boolean {
    const { queue, counts } = this.#context;
    if (this.#waits(one) || !path.transit.includes(one)) return false;
    if (path.cloggedUntil <= queue.now) return this.#deliver(path, one);
    counts.F10++;
    queue.at(path.cloggedUntil, () => this.#arrive(path, one));
    return false;
  }

  #deliver(path: Path, one: PacketInTransit): boolean {
    this.#remove(one);
    if (path.cut) {
      this.#context.counts.cut++;
      return false;
    }
    if (path.blocks.length === 0) return this.#context.deliver(one);
    const packet = this.#unblocked(path, one.packet);
    return packet !== null && this.#context.deliver({ ...one, packet });
  }

  #filtered(path: Path, packet: Packet): Packet | null {
    const stopped = this.#filters
      .filter(({ from, to }) => (from ?? path.from) === path.from && (to ?? path.to) === path.to)
      .map(({ message }) => message);
    return this.#without(packet, (name) => stopped.includes(name));
  }

  #unblocked({ blocks }: Path, packet: Packet): Packet | null {
    const { now } = this.#context.queue;
    return this.#without(packet, (name) =>
      blocks.some(({ messages, until }) => until > now && (messages?.includes(name) ?? true)),
    );
  }

  /** The packet without the messages whose names are stopped; `null` if nothing is left. */
  #without(packet: Packet, isStopped: (name: string) => boolean): Packet | null {
    if (packet.type !== 'envelope') return packet;
    const { nameOf, counts } = this.#context;
    const { envelope } = packet;
    const places = envelope.messages.flatMap((one, place) => (isStopped(nameOf(one)) ? [] : place));
    if (places.length === envelope.messages.length) return packet;
    counts.F9 += envelope.messages.length - places.length;
    return places.length === 0 ? null : { ...packet, envelope: envelopePart(envelope, places) };
  }
}
