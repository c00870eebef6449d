/** Processor time and bytes of the server, of the wall, and of this process with its scripted guests. */
import { browserCpuSeconds } from '../idle-room.ts';
import type { ResultRow } from '../commit-benchmark.ts';
import type { LectureTabs } from './lecture-tabs.ts';

declare global {
  var socketBytes: { in: number; out: number };
}

/** Runs in the wall's page. Texts count one byte for each character. Direct links do not count. */
export function countSocketBytes(): void {
  const bytes = (globalThis.socketBytes = { in: 0, out: 0 });
  const sizeOf = (data: unknown): number =>
    typeof data === 'string' ? data.length : (data as ArrayBuffer).byteLength;
  globalThis.WebSocket = class extends WebSocket {
    constructor(url: string | URL) {
      super(url);
      this.addEventListener('message', ({ data }) => (bytes.in += sizeOf(data)));
    }

    override send(data: Parameters<WebSocket['send']>[0]): void {
      bytes.out += sizeOf(data);
      super.send(data);
    }
  };
}

/** Totals since each of them started. */
async function totals({ wall, room }: LectureTabs): Promise<ResultRow> {
  const metrics = await (await fetch(`${room.url}/metrics`)).text();
  const metric = (name: string): number =>
    Number(new RegExp(`^${name} (.+)$`, 'm').exec(metrics)?.[1]);
  const wallBytes = await wall.evaluate(() => socketBytes);
  const { user, system } = process.cpuUsage();
  return {
    seconds: performance.now() / 1_000,
    serverCpuSeconds: metric('process_cpu_seconds_total'),
    serverKbIn: metric('synod_received_bytes_total') / 1_000,
    serverKbOut: metric('synod_sent_bytes_total') / 1_000,
    wallCpuSeconds: await browserCpuSeconds(wall),
    wallKbIn: wallBytes.in / 1_000,
    wallKbOut: wallBytes.out / 1_000,
    scriptsCpuSeconds: (user + system) / 1e6,
  };
}

/** Runs `phase`. Returns its figures and what it has used, each with `title` before its name. */
export async function withResourceUsage(
  lecture: LectureTabs,
  title: string,
  phase: () => Promise<ResultRow>,
): Promise<ResultRow> {
  const before = await totals(lecture);
  const figures = Object.entries(await phase());
  const after = Object.entries(await totals(lecture));
  const used = after.map(([name, total]) => [name, total - (before[name] ?? 0)] as const);
  return Object.fromEntries(
    [...figures, ...used].map(([name, value]) => [`${title}.${name}`, value]),
  );
}
