/**
 * Connects the processes of one signaling server. A room's events use total order broadcast on its topic, so every
 * process applies the same sequence. Signals and relayed frames go only to the receiver's process.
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
  readonly kind: string;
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
