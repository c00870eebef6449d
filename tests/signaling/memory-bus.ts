/** A bus in memory, for tests of several processes without Redis. */
import {
  createSerialQueue,
  newProcessName,
  type BusEvents,
  type BusStatus,
  type RoomBus,
} from '#signaling/cluster/bus.ts';

export class MemoryBusHub {
  readonly #buses = new Map<string, MemoryBus>();
  readonly inOrder = createSerialQueue();

  bus(): RoomBus {
    const bus = new MemoryBus(this, newProcessName());
    this.#buses.set(bus.process, bus);
    return bus;
  }

  get buses(): readonly MemoryBus[] {
    return [...this.#buses.values()];
  }

  member(process: string): MemoryBus | undefined {
    return this.#buses.get(process);
  }

  drop(process: string): void {
    this.#buses.delete(process);
    for (const member of this.buses) member.events?.lost(process);
  }
}

class MemoryBus implements RoomBus {
  readonly topics = new Map<string, (text: string) => void>();
  events: BusEvents | null = null;
  readonly #hub: MemoryBusHub;
  readonly process: string;

  constructor(hub: MemoryBusHub, process: string) {
    this.#hub = hub;
    this.process = process;
  }

  get status(): BusStatus {
    return { kind: 'memory', connected: true, others: this.#hub.buses.length - 1 };
  }

  start(events: BusEvents): void {
    this.events = events;
  }

  listen(topic: string, receive: (text: string) => void, listening: () => void): void {
    this.topics.set(topic, receive);
    listening();
  }

  leave(topic: string): void {
    this.topics.delete(topic);
  }

  publish(topic: string, text: string, reached?: (processes: number) => void): void {
    this.#hub.inOrder(() => {
      const listeners = this.#hub.buses.flatMap((member) => member.topics.get(topic) ?? []);
      reached?.(listeners.length);
      for (const receive of listeners) receive(text);
    });
  }

  sendTo(process: string, bytes: Buffer, reached: (isReached: boolean) => void): void {
    const other = this.#hub.member(process);
    reached(other !== undefined);
    other?.events?.received(bytes);
  }

  close(): Promise<void> {
    this.#hub.drop(this.process);
    return Promise.resolve();
  }
}
