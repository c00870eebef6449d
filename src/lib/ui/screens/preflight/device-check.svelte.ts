/** The state of the preflight page. */
import { preflight, type PreflightFindings } from '#runtime/room/entry/preflight.ts';
import { signalUrl } from '#ui/base/addresses/addresses.ts';
import { checksOf, preflightSummary } from './words.ts';
import { browserPage } from '#runtime/platform/browser.ts';

export class DeviceCheck {
  #findings = $state.raw<PreflightFindings | null>(null);
  running = $state(false);

  get checks() {
    return this.#findings ? checksOf(this.#findings) : [];
  }

  get summary() {
    return preflightSummary(this.checks);
  }

  async run(): Promise<void> {
    if (this.running) return;
    this.running = true;
    await preflight(signalUrl(browserPage), (findings) => (this.#findings = findings));
    this.running = false;
  }
}
