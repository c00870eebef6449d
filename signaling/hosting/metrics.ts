/** The Prometheus metrics of one server. Label values come from closed sets: untrusted text must never become one. */
import { Counter, Gauge, type Registry } from 'prom-client';
import type { Hub, Middleware } from '../hub.ts';

export type ServerCounters = ReturnType<typeof registerCounters>;

export function registerCounters(registry: Registry) {
  const counter = <Label extends string = never>(
    name: string,
    help: string,
    ...labelNames: Label[]
  ) => new Counter({ name, help, labelNames, registers: [registry] });
  return {
    connections: counter('synod_connections_total', 'WebSockets accepted.'),
    /**
     * `type` is the type of a JSON message, or `relayed`, `from-hall` or `to-hall` for a frame. Discarded messages count as
     * `malformed`, `dropped` (rate limit) or `unread` (the receiver's outbox is full).
     */
    messages: counter('synod_messages_total', 'Messages received.', 'type'),
    refusals: counter('synod_refusals_total', 'Errors sent to tabs.', 'reason'),
    hangUps: counter('synod_hang_ups_total', 'Connections closed by the server.', 'reason'),
    waits: counter('synod_waits_total', 'Times that a socket was throttled.', 'budget'),
    receivedBytes: counter('synod_received_bytes_total', 'Payload bytes received.'),
    sentBytes: counter('synod_sent_bytes_total', 'Payload bytes sent.'),
    relayedBytes: counter('synod_relayed_bytes_total', 'Bytes relayed for links and halls.'),
  };
}

/** Counts what passes through the hub. The limits count what they queue, delay or drop. */
export function countTraffic(counters: ServerCounters): Middleware {
  return (next) => ({
    receive(tab, data, isBinary) {
      counters.receivedBytes.inc(data.length);
      next.receive(tab, data, isBinary);
    },
    handle(tab, message) {
      counters.messages.inc({ type: message.type });
      next.handle(tab, message);
    },
    send(tab, message) {
      if ('error' in message) {
        counters.refusals.inc({ reason: message.error });
        if (message.error === 'bad-message') counters.messages.inc({ type: 'malformed' });
      }
      next.send(tab, message);
    },
    close(tab, reason, code) {
      counters.hangUps.inc({ reason });
      next.close(tab, reason, code);
    },
  });
}

/** Returns a function that registers a gauge, which calls `read` at each scrape. */
export const gaugesOf = (registry: Registry) => (name: string, help: string, read: () => number) =>
  new Gauge({
    name,
    help,
    registers: [registry],
    collect() {
      this.set(read());
    },
  });

/** Registers the metrics that are computed at each scrape. */
export function registerCollectors(
  registry: Registry,
  { directory, tabs }: Hub,
  waitingBytes: () => number,
): void {
  const gauge = gaugesOf(registry);
  const people = (where: 'present' | 'hall'): number =>
    [...directory.rooms.values()].reduce((sum, room) => sum + room[where].size, 0);
  gauge('synod_rooms', 'Rooms known to this process.', () => directory.rooms.size);
  gauge('synod_members', 'Members of these rooms, at any process.', () => people('present'));
  gauge('synod_hall_guests', 'Hall guests of these rooms, at any process.', () => people('hall'));
  gauge('synod_sockets', 'WebSockets open at this process.', () => tabs.size);
  gauge('synod_waiting_bytes', 'Bytes queued for tabs.', waitingBytes);

  // Avoid `collectDefaultMetrics`: it lists all file descriptors on each scrape, and a full server has thousands.
  gauge('process_resident_memory_bytes', 'Resident memory.', () => process.memoryUsage.rss());
  gauge('nodejs_heap_size_used_bytes', 'Heap in use.', () => process.memoryUsage().heapUsed);
  const cpuSeconds: Counter = new Counter({
    name: 'process_cpu_seconds_total',
    help: 'User and system CPU time.',
    registers: [registry],
    collect() {
      const { user, system } = process.cpuUsage();
      cpuSeconds.reset();
      cpuSeconds.inc((user + system) / 1e6);
    },
  });
}
