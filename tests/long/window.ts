/** A real Chromium window on a virtual screen (Xvfb), where one tab hides the others. */
import { spawn, type ChildProcess } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromiumLaunch } from '../setup/chromium.ts';
import { end, lineOf, openDisplay, type Display } from '../setup/display.ts';
import { lacking } from '../setup/programs.mjs';
import { ServerProcess } from '../setup/server-process.ts';
import { Cdp } from './cdp.ts';
import { probeScript } from './probe/script.ts';
import type { Report } from './report.ts';
import { Tab, until } from './tab.ts';

/** A tab of the window. */
export interface WindowTab {
  readonly tab: Tab;
  readonly targetId: string;
}

export class RealWindow {
  private constructor(
    private readonly screen: Display,
    private readonly browser: ChildProcess,
    private readonly cdp: Cdp,
    private readonly folder: string,
  ) {}

  static async open(): Promise<RealWindow> {
    const screen = await openDisplay();
    const folder = await mkdtemp(join(tmpdir(), 'synod-window-'));
    const { executablePath = 'chromium', args: usual } = chromiumLaunch;
    const own = ['--remote-debugging-port=0', `--user-data-dir=${folder}`, '--ozone-platform=x11'];
    const browser = spawn(executablePath, [...usual, ...own, 'about:blank'], {
      env: screen.env,
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    const cdp = await Cdp.connect(await lineOf(browser.stderr, /DevTools listening on (ws:\S+)/));
    return new RealWindow(screen, browser, cdp, folder);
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
    const tab = new Tab(name, (expression) => cdp.evaluate(sessionId, expression));
    await until('the page is there', () =>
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
    await end(this.browser);
    await this.screen.close();
    await rm(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

export const visibilityOf = (tab: Tab): Promise<string> =>
  tab.inPage(() => document.visibilityState);

/** Runs `check` with a window and a server at `url`. Without Xvfb, the report says that it was skipped. */
export async function inRealWindow(
  report: Report,
  check: (window: RealWindow, url: string) => Promise<void>,
): Promise<void> {
  const noScreen = lacking(['screen']);
  if (noScreen) return report.stepAside(`it needs ${noScreen} to give a window a screen`);
  const server = await ServerProcess.start();
  try {
    const window = await RealWindow.open();
    try {
      await check(window, server.url);
    } finally {
      await window.close();
    }
  } finally {
    await server.kill();
  }
}
