/**
 * Connects the processes of one signaling server. A room's events use total order broadcast on its topic, so every
 * process applies the same sequence. Signals and relayed frames go only to the receiver's process. A single process
 * uses an in-memory bus.
 */
import { randomBytes } from 'node:crypto';

export interface RoomBus {
  /** 8 hex digits: names this process on the bus. */
  readonly process: string;
  readonly status: BusStatus;
  /** Starts the bus and registers the event handlers. Call it once, before any other method. */
  start(events: BusEvents): void;
  /** Subscribes to `topic`. `listening` is called once the subscription is active. */
  listen(topic: string, receive: (text: string) => void, listening: () => void): void;
  leave(topic: string): void;
  /**
   * Sends `text` to all subscribers of `topic`, including this process, in total order. `reached` gets the number of
   * subscribers, usually before the local delivery. It may never be called.
   */
  publish(topic: string, text: string, reached?: (processes: number) => void): void;
  /** Sends `bytes` to one process; `reached` gets whether it is connected. */
  sendTo(process: string, bytes: Buffer, reached: (isReached: boolean) => void): void;
  /** Tells the other processes that this one is leaving, and disconnects. */
  close(): Promise<void>;
}

export interface BusStatus {
  readonly kind: 'memory' | 'redis';
  /** Whether other processes can be reached. If not, this one goes on alone. */
  readonly connected: boolean;
  /** The number of other processes that have recently sent a heartbeat. */
  readonly others: number;
}

export interface BusEvents {
  /** Another process sent `bytes` to this one. */
  received(bytes: Buffer): void;
  /** Called when `process` becomes unreachable, along with its members. `null` means all other processes. */
  lost(process: string | null): void;
  /** A partition has healed. The two sides' rooms may have diverged. */
  found(): void;
}

export const newProcessName = (): string => randomBytes(4).toString('hex');

/** Runs tasks one after the other: one that is added during another runs after it. */
export function createSerialQueue(): (task: () => void) => void {
  const queue: (() => void)[] = [];
  let busy = false;
  return (task) => {
    queue.push(task);
    if (busy) return;
    busy = true;
    try {
      for (let next = queue.shift(); next; next = queue.shift()) next();
    } finally {
      busy = false;
    }
  };
}

/** Connects in-memory buses. A single server uses one, and tests connect several. */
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

  constructor(
    private readonly hub: MemoryBusHub,
    readonly process: string,
  ) {}

  get status(): BusStatus {
    return { kind: 'memory', connected: true, others: this.hub.buses.length - 1 };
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
    this.hub.inOrder(() => {
      const listeners = this.hub.buses.flatMap((member) => member.topics.get(topic) ?? []);
      reached?.(listeners.length);
      for (const receive of listeners) receive(text);
    });
  }

  sendTo(process: string, bytes: Buffer, reached: (isReached: boolean) => void): void {
    const other = this.hub.member(process);
    reached(other !== undefined);
    other?.events?.received(bytes);
  }

  close(): Promise<void> {
    this.hub.drop(this.process);
    return Promise.resolve();
  }
}
