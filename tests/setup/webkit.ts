/**
 * WebKit, the engine of all browsers on iPhones, in a window of a phone's size. This is WebKitGTK, which has no WebRTC.
 * It is controlled by WebDriver (W3C).
 */
import { spawn } from 'node:child_process';
import { findProgram, missingPackages } from './programs.mjs';
import { stopProcess, openVirtualDisplay } from './virtual-display.ts';
import { freePort } from './server-process.ts';

/** The missing packages; empty if all are installed. */
export const missingWebKitPackages = missingPackages(['webkit', 'screen']);

const phone = 'popup,width=390,height=844';
/** A virtual screen has no GPU. Emulating one takes so much processor time that the replicas of a demo stall. */
const withoutGpu = { WEBKIT_DISABLE_COMPOSITING_MODE: '1', WEBKIT_SKIA_ENABLE_CPU_RENDERING: '1' };
const pollMs = 100;
const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, pollMs));

const capabilities = {
  alwaysMatch: {
    'webkitgtk:browserOptions': {
      args: [
        '--automation',
        '--javascript-can-open-windows-automatically=true',
        // Safari has these features.
        '--features=StorageAPI,StorageAPIEstimate,FileSystem',
      ],
    },
  },
};

/** Sends a request to the driver at `address` and returns the answer. */
async function ask<T>(address: string, method: string, body?: object): Promise<T> {
  const answer = await fetch(address, { method, ...(body && { body: JSON.stringify(body) }) });
  const { value } = (await answer.json()) as { value: T };
  if (!answer.ok) throw new Error(`${method} ${address}: ${JSON.stringify(value)}`);
  return value;
}

export class WebKitSession {
  /** The session's address. */
  readonly #session: string;
  readonly close: () => Promise<void>;

  private constructor(session: string, close: () => Promise<void>) {
    this.#session = session;
    this.close = close;
  }

  static async open(url: string): Promise<WebKitSession> {
    const display = await openVirtualDisplay();
    const port = await freePort();
    const options = { env: { ...display.env, ...withoutGpu }, stdio: 'ignore' } as const;
    const driver = spawn(findProgram('webkit') ?? '', [`--port=${port}`], options);
    const address = `http://127.0.0.1:${port}`;
    while (!(await fetch(`${address}/status`).catch(() => null))) await pause();
    const { sessionId } = await ask<{ sessionId: string }>(`${address}/session`, 'POST', {
      capabilities,
    });
    const session = `${address}/session/${sessionId}`;
    const webKit = new WebKitSession(session, async () => {
      // After a crash, there is no session left.
      await ask(session, 'DELETE').catch(() => undefined);
      await stopProcess(driver);
      await display.close();
    });
    // The first window has a toolbar, which is wider than a phone.
    const wide = await ask<string>(`${session}/window`, 'GET');
    await webKit.evaluate((url, phone) => void open(url, 'phone', phone), url, phone);
    const windows = await ask<string[]>(`${session}/window/handles`, 'GET');
    await ask(`${session}/window`, 'POST', { handle: windows.find((handle) => handle !== wide) });
    return webKit;
  }

  /** Runs a function in the page. */
  evaluate<A extends unknown[], T>(run: (...args: A) => T, ...args: A): Promise<Awaited<T>> {
    const script = `return (${run}).apply(null, arguments)`;
    return ask(`${this.#session}/execute/sync`, 'POST', { script, args });
  }

  /** Presses keys one after the other; `\n` is Enter. */
  async type(text: string): Promise<void> {
    const actions = [...text.replaceAll('\n', '\uE007')].flatMap((value) => [
      { type: 'keyDown', value },
      { type: 'keyUp', value },
    ]);
    const keyboard = { type: 'key', id: 'keyboard', actions };
    await ask(`${this.#session}/actions`, 'POST', { actions: [keyboard] });
  }

  async bringToFront(): Promise<void> {
    const handle = await ask<string>(`${this.#session}/window`, 'GET');
    await ask(`${this.#session}/window`, 'POST', { handle });
  }

  /** A screenshot of the window, as PNG. */
  async picture(): Promise<Buffer> {
    return Buffer.from(await ask<string>(`${this.#session}/screenshot`, 'GET'), 'base64');
  }
}
