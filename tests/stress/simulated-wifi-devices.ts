/** Simulated devices, each with its own Chromium and address, on a Wi-Fi that blocks multicast. */
import { chromium, type BrowserContext, type Page } from '@playwright/test';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromiumLaunchOptions } from '../setup/chromium.ts';
import {
  createNamespaceNetwork,
  waitForNetworkSettle,
  type NamespaceMachine,
  type NamespaceNetwork,
} from '../setup/network-namespaces.ts';
import { ServerProcess } from '../setup/server-process.ts';
import { tabNames } from './browser.ts';
import { probeScript } from './probe/script.ts';
import { StressTab } from './tab.ts';

export interface SimulatedWifiDevice {
  readonly machine: NamespaceMachine;
  readonly tab: StressTab;
  readonly page: Page;
}

export class SimulatedWifiDevices {
  readonly all: SimulatedWifiDevice[] = [];
  readonly #contexts: BrowserContext[] = [];
  readonly #folders: string[] = [];

  private constructor(
    private readonly network: NamespaceNetwork,
    private readonly server: ServerProcess,
  ) {}

  /** Opens `count` devices with a tab on the page *Rooms* each; returns a string with the reason if that is impossible. */
  static async open(count: number): Promise<SimulatedWifiDevices | string> {
    const network = createNamespaceNetwork(count);
    if (typeof network === 'string') return network;
    const devices = new SimulatedWifiDevices(network, await ServerProcess.start());
    for (const machine of network.machines) await devices.#add(machine);
    return devices;
  }

  async #add(machine: NamespaceMachine): Promise<void> {
    const executable = chromiumLaunchOptions.executablePath ?? chromium.executablePath();
    const folder = await mkdtemp(join(tmpdir(), 'synod-device-'));
    this.#folders.push(folder);
    const options = { ...chromiumLaunchOptions, executablePath: machine.wrap(executable) };
    const context = await chromium.launchPersistentContext(folder, options);
    this.#contexts.push(context);
    await context.addInitScript({ content: await probeScript() });
    const page = await context.newPage();
    await waitForNetworkSettle();
    await page.goto(`http://${this.network.hostAddress}:${this.server.port}/#/rooms`);
    await page.waitForFunction(() => 'synod' in globalThis);
    const name = tabNames[this.all.length] ?? `guest ${this.all.length}`;
    const tab = new StressTab(name, (expression) => page.evaluate(expression));
    this.all.push({ machine, tab, page });
  }

  async close(): Promise<void> {
    for (const context of this.#contexts) await context.close();
    await this.server.kill();
    this.network.remove();
    for (const folder of this.#folders) await rm(folder, { recursive: true, force: true });
  }
}
