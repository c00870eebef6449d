/** What a server has counted since its start, and the same as Prometheus' text. */
import type { BusStatus } from '../cluster/bus.ts';

/** Counts by label. Labels come from a closed set: no text from outside may become one. */
export type LabelledCounts = Map<string, number>;

export interface ServerCounts {
  /**
   * Messages received, by type; frames as `relayed`, `from-hall` or `to-hall`; also `malformed`, `dropped` (too fast)
   * and `unread` (too many wait for the receiver).
   */
  readonly messages: LabelledCounts;
  /** Errors sent to tabs, by name. */
  readonly refusals: LabelledCounts;
  /** Connections that the server ended, by reason. */
  readonly hangUps: LabelledCounts;
  /** Charges after which a socket had to wait, by the budget that was empty. */
  readonly waits: LabelledCounts;
  /** WebSockets accepted. */
  connections: number;
  /** Of all messages, without the headers of WebSocket and TCP. */
  receivedBytes: number;
  sentBytes: number;
  relayedBytes: number;
  busMessagesBad: number;
}

export function createServerCounts(): ServerCounts {
  return {
    messages: new Map(),
    refusals: new Map(),
    hangUps: new Map(),
    waits: new Map(),
    connections: 0,
    receivedBytes: 0,
    sentBytes: 0,
    relayedBytes: 0,
    busMessagesBad: 0,
  };
}

export function incrementCount(tally: LabelledCounts, label: string): void {
  tally.set(label, (tally.get(label) ?? 0) + 1);
}

/** The current levels. */
export interface ServerGauges {
  readonly rooms: number;
  readonly members: number;
  readonly hallGuests: number;
  readonly sockets: number;
  /** Bytes that wait for tabs to read them. */
  readonly waitingBytes: number;
  readonly bus: BusStatus;
}

interface Metric {
  readonly name: string;
  readonly help: string;
  readonly type: 'counter' | 'gauge';
  readonly value: number | Readonly<Record<string, LabelledCounts>>;
}

/** Prometheus' text format, version 0.0.4. */
export function metricsText(counts: ServerCounts, gauges: ServerGauges): string {
  return metricsOf(counts, gauges).map(linesOf).join('');
}

export const metricsContentType = 'text/plain; version=0.0.4; charset=utf-8';

function metricsOf(
  counts: ServerCounts,
  { rooms, members, hallGuests, sockets, waitingBytes, bus }: ServerGauges,
): Metric[] {
  const { heapUsed, rss } = process.memoryUsage();
  const { user, system } = process.cpuUsage();
  const gauge = (name: string, help: string, value: number): Metric => ({
    name,
    help,
    type: 'gauge',
    value,
  });
  const counter = (name: string, help: string, value: Metric['value']): Metric => ({
    name,
    help,
    type: 'counter',
    value,
  });
  return [
    gauge('synod_rooms', 'Rooms known to this process', rooms),
    gauge('synod_members', 'Members of these rooms whose tab is connected to any process', members),
    gauge('synod_hall_guests', 'Guests in the halls of these rooms, at any process', hallGuests),
    gauge('synod_sockets', 'WebSockets open at this process', sockets),
    gauge('synod_waiting_bytes', 'Bytes waiting for tabs to read them', waitingBytes),
    counter('synod_connections_total', 'WebSockets accepted', counts.connections),
    counter('synod_messages_total', 'Messages heard', { type: counts.messages }),
    counter('synod_refusals_total', 'Errors told to tabs', { reason: counts.refusals }),
    counter('synod_hang_ups_total', 'Connections ended by the server', { reason: counts.hangUps }),
    counter('synod_waits_total', 'Times that a budget slowed a socket', { budget: counts.waits }),
    counter('synod_received_bytes_total', 'Bytes of all messages heard', counts.receivedBytes),
    counter('synod_sent_bytes_total', 'Bytes of all messages sent', counts.sentBytes),
    counter(
      'synod_relayed_bytes_total',
      'Bytes relayed for pairs without a direct link, and for halls',
      counts.relayedBytes,
    ),
    gauge('synod_bus_connected', 'Whether other processes can be reached', Number(bus.connected)),
    gauge('synod_bus_others', 'Other processes heard recently', bus.others),
    counter(
      'synod_bus_malformed_total',
      'Malformed messages of other processes',
      counts.busMessagesBad,
    ),
    counter('process_cpu_seconds_total', 'Processor time of the process', (user + system) / 1e6),
    gauge('process_resident_memory_bytes', 'Memory of the process', rss),
    gauge('nodejs_heap_size_used_bytes', 'Memory of its JavaScript', heapUsed),
  ];
}

function linesOf({ name, help, type, value }: Metric): string {
  const samples =
    typeof value === 'number'
      ? [`${name} ${value}`]
      : Object.entries(value).flatMap(([label, tally]) =>
          [...tally].map(([key, times]) => `${name}{${label}="${key}"} ${times}`),
        );
  return [`# HELP ${name} ${help}.`, `# TYPE ${name} ${type}`, ...samples, ''].join('\n');
}
