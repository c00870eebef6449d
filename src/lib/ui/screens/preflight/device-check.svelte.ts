/** The state of the preflight page. */
import { runPreflight, type PreflightResults } from '#runtime/room/entry/preflight.ts';
import {
  fetchLanAddresses,
  isLocalhostUrl,
  isOwnServerUp,
  signalUrl,
} from '#ui/base/addresses/addresses.ts';
import { preflightChecksOf, preflightSummary } from './check-results.ts';
import { browserPagePlatform } from '#runtime/platform/browser.ts';

/** The hosts of this site. A page at `localhost` also gets a STUN server at its machine's LAN address. */
async function findOwnHosts(): Promise<string[]> {
  const found = isLocalhostUrl(location.href) ? await fetchLanAddresses(browserPagePlatform) : [];
  const others = Array.isArray(found) ? found.map(({ url }) => new URL(url).hostname) : [];
  return [location.hostname, ...others];
}

export class DeviceCheck {
  #findings = $state.raw<PreflightResults | null>(null);
  running = $state(false);
  /** The third parties that the person has allowed the check to contact. */
  #allowedHosts: readonly string[] = [];

  get checks() {
    return this.#findings ? preflightChecksOf(this.#findings) : [];
  }

  get summary() {
    return preflightSummary(this.checks);
  }

  /** The third parties among the server's STUN servers that the last check has left out. */
  get untestedHosts(): readonly string[] {
    return this.#findings?.server?.untestedHosts ?? [];
  }

  runWithUntestedHosts(): Promise<void> {
    this.#allowedHosts = [...this.#allowedHosts, ...this.untestedHosts];
    return this.run();
  }

  async run(): Promise<void> {
    if (this.running) return;
    this.running = true;
    const allowed = [...(await findOwnHosts()), ...this.#allowedHosts];
    const server = {
      mayContact: (host: string) => allowed.includes(host),
      url: signalUrl(browserPagePlatform),
      isUp: () => isOwnServerUp(browserPagePlatform),
    };
    await runPreflight(server, (findings) => (this.#findings = findings));
    this.running = false;
  }
}
