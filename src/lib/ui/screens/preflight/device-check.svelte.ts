/** The state of the preflight page. */
import { runPreflight, type PreflightResults } from '#runtime/room/entry/preflight.ts';
import { isOwnServerUp, signalUrl } from '#ui/base/addresses/addresses.ts';
import { preflightChecksOf, preflightSummary } from './check-results.ts';
import { browserPagePlatform } from '#runtime/platform/browser.ts';

export class DeviceCheck {
  #findings = $state.raw<PreflightResults | null>(null);
  running = $state(false);

  get checks() {
    return this.#findings ? preflightChecksOf(this.#findings) : [];
  }

  get summary() {
    return preflightSummary(this.checks);
  }

  async run(): Promise<void> {
    if (this.running) return;
    this.running = true;
    const server = {
      url: signalUrl(browserPagePlatform),
      isUp: () => isOwnServerUp(browserPagePlatform),
    };
    await runPreflight(server, (findings) => (this.#findings = findings));
    this.running = false;
  }
}
