/** Runs a test in a simulated world of its own. */
import { expect, inject, test } from 'vitest';
import type { MemberPlatform } from '#runtime/tab/member-platform.ts';
import type { DeviceTraits } from '../world/device.ts';
import { SimulatedPage, type PageHost } from '../world/page.ts';
import { SimulatedWorld } from '../world/world.ts';
import type { OtherPage, PlatformTestRig, ContractTest } from './platform-test-rig.ts';

/** Virtual time for one test, in ms. */
const testMsMax = 600_000;
const stepMs = 250;

export class SimulatedRig implements PlatformTestRig {
  readonly origin = 'https://synod.test';
  readonly world = new SimulatedWorld(inject('seed'));
  readonly tab = this.#addTab('Ana', {});
  readonly page = new SimulatedPage(this.world, this.tab);
  readonly platform: MemberPlatform = this.page.platform;

  async openPage(): Promise<OtherPage> {
    const { platform, thread } = new SimulatedPage(this.world, this.tab);
    return { platform, end: () => thread.end() };
  }

  /** Opens a page on a new device. */
  openDevice(name: string, traits: Partial<DeviceTraits> = {}): SimulatedPage {
    return new SimulatedPage(this.world, this.#addTab(name, traits));
  }

  originWithoutServer(): string {
    this.world.server.stop('killed');
    return this.origin;
  }

  wait(ms: number): Promise<void> {
    return new Promise((resolve) => this.world.scheduler.after(ms, resolve));
  }

  #addTab(name: string, traits: Partial<DeviceTraits>): PageHost {
    const browser = this.world.addBrowser(name, traits);
    return {
      browser,
      notes: new Map(),
      href: this.origin,
      isHidden: false,
      reload: () => undefined,
    };
  }
}

export const simulatedContractTest: ContractTest<SimulatedRig> = (title, body) =>
  test(title, async () => {
    const rig = new SimulatedRig();
    const { scheduler } = rig.world;
    await scheduler.play(async () => {
      const running = body(rig);
      const progress = { isSettled: false };
      void Promise.allSettled([running]).then(() => (progress.isSettled = true));
      while (!progress.isSettled && scheduler.now < testMsMax) await scheduler.run(stepMs);
      expect({ ...progress, errors: scheduler.errors }).toEqual({ isSettled: true, errors: [] });
      await running;
    });
  });
