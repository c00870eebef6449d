/** The processes of a browser, and their processor time. */
import type { Browser, CDPSession } from '@playwright/test';

/** Processor time in seconds by kind of process (`renderer`, `browser`, `network` …), and in total (`all`). */
export type ProcessorTime = Readonly<Record<string, number>>;

export class BrowserProcesses {
  private constructor(private readonly session: CDPSession) {}

  static async of(browser: Browser): Promise<BrowserProcesses> {
    return new BrowserProcesses(await browser.newBrowserCDPSession());
  }

  /** Processor time of all running processes since their start. */
  async time(): Promise<Map<number, { kind: string; seconds: number }>> {
    const { processInfo } = await this.session.send('SystemInfo.getProcessInfo');
    return new Map(
      processInfo.map(({ id, type, cpuTime }) => [id, { kind: kindOf(type), seconds: cpuTime }]),
    );
  }

  /** Processor time of `work`. */
  async taken(work: () => Promise<void>): Promise<ProcessorTime> {
    const before = await this.time();
    await work();
    const taken: Record<string, number> = { all: 0 };
    for (const [id, { kind, seconds }] of await this.time()) {
      const more = seconds - (before.get(id)?.seconds ?? 0);
      taken[kind] = (taken[kind] ?? 0) + more;
      taken['all'] = (taken['all'] ?? 0) + more;
    }
    return taken;
  }
}

/** Turns `network.mojom.NetworkService` into `network`. */
const kindOf = (type: string): string => type.split('.')[0]?.toLowerCase() ?? type;
