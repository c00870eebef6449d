/** A real Chromium window on a virtual screen (Xvfb), where one tab hides the others. */
import { spawn, type ChildProcess } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromiumLaunchOptions } from '../setup/chromium.ts';
import {
  stopProcess,
  waitForLine,
  openVirtualDisplay,
  type VirtualDisplay,
} from '../setup/virtual-display.ts';
import { missingPackages } from '../setup/programs.mjs';
import { ServerProcess } from '../setup/server-process.ts';
import { CdpClient } from './cdp-client.ts';
import { probeScript } from './probe/script.ts';
import type { StressReport } from './stress-report.ts';
import { StressTab, pollUntil } from './tab.ts';

/** A tab of the window. */
export interface WindowTab {
  readonly tab: StressTab;
  readonly targetId: string;
}

export class HeadedWindow {
  private constructor(
    private readonly screen: VirtualDisplay,
    private readonly browser: ChildProcess,
    private readonly cdp: CdpClient,
    private readonly folder: string,
  ) {}

  static async open(): Promise<HeadedWindow> {
    const screen = await openVirtualDisplay();
    const folder = await mkdtemp(join(tmpdir(), 'synod-window-'));
    const { executablePath = 'chromium', args: usual } = chromiumLaunchOptions;
    const own = ['--remote-debugging-port=0', `--user-data-dir=${folder}`, '--ozone-platform=x11'];
    const browser = spawn(executablePath, [...usual, ...own, 'about:blank'], {
      env: screen.env,
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    const cdp = await CdpClient.connect(
      await waitForLine(browser.stderr, /DevTools listening on (ws:\S+)/),
    );
    return new HeadedWindow(screen, browser, cdp, folder);
  }

  /** Opens a new tab, which hides the previous one. */
  async tab(name: string, url: string): Promise<WindowTab> {
    const { cdp } = this;
    const { targetId } = await cdp.send<{ targetId: string }>('Target.createTarget', {
      url: 'about:blank',
    });
    const { sessionId } = await cdp.send<{ sessionId: string }>('Target.attachToTarget', {
      targetId,
      flatten: true,
    });
    await cdp.send('Page.enable', {}, sessionId);
    // The stall detector is a worker created from text, which the page's security policy forbids.
    await cdp.send('Page.setBypassCSP', { enabled: true }, sessionId);
    await cdp.send(
      'Page.addScriptToEvaluateOnNewDocument',
      { source: await probeScript() },
      sessionId,
    );
    await cdp.send('Page.navigate', { url }, sessionId);
    const tab = new StressTab(name, (expression) => cdp.evaluate(sessionId, expression));
    await pollUntil('the page is there', () =>
      tab.inPage(({ synod }) => synod !== undefined).catch(() => false),
    );
    return { tab, targetId };
  }

  /** Brings a tab to the front, so that it hides the others. */
  async show({ targetId }: WindowTab): Promise<void> {
    await this.cdp.send('Target.activateTarget', { targetId });
  }

  async close(): Promise<void> {
    this.cdp.close();
    await stopProcess(this.browser);
    await this.screen.close();
    await rm(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

export const visibilityOf = (tab: StressTab): Promise<string> =>
  tab.inPage(() => document.visibilityState);

/** Runs `check` with a window and a server at `url`. Without Xvfb, the report says that it was skipped. */
export async function inHeadedWindow(
  report: StressReport,
  check: (window: HeadedWindow, url: string) => Promise<void>,
): Promise<void> {
  const noScreen = missingPackages(['screen']);
  if (noScreen) return report.skip(`it needs ${noScreen} to give a window a screen`);
  const server = await ServerProcess.start();
  try {
    const window = await HeadedWindow.open();
    try {
      await check(window, server.url);
    } finally {
      await window.close();
    }
  } finally {
    await server.kill();
  }
}
