/** The state of the preflight page. */
import { runPreflight, type PreflightResults } from '#runtime/room/entry/preflight.ts';
import { socketQueryOf } from '#runtime/room/entry/signaling-connection.ts';
import type { LanAddress } from '#signaling/rules/lan-address.ts';
import { isLocalhostUrl, signalUrl } from '#ui/base/addresses/addresses.ts';
import {
  askServer,
  fetchLanAddresses,
  isOwnServerUp,
  stunHostOf,
} from '#ui/base/addresses/server-addresses.ts';
import { preflightChecksOf, preflightSummary } from './check-results.ts';
import { browserPagePlatform } from '#runtime/platform/browser.ts';

/** The other addresses of this site. A page at `localhost` gets a STUN server at its machine's LAN address. */
async function findOtherAddresses(): Promise<readonly LanAddress[]> {
  if (!isLocalhostUrl(location.href)) return [];
  const answer = await askServer(browserPagePlatform);
  if (typeof answer === 'string') return [];
  return (await fetchLanAddresses(browserPagePlatform, answer)) ?? [];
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
    const others = await findOtherAddresses();
    const ownHosts = [location.hostname, ...others.map(({ url }) => new URL(url).hostname)];
    const allowed = [...ownHosts, ...this.#allowedHosts];
    const server = {
      mayContact: (host: string) => allowed.includes(host),
      url: signalUrl(browserPagePlatform) + socketQueryOf('', stunHostOf(others)),
      isUp: () => isOwnServerUp(browserPagePlatform),
    };
    await runPreflight(server, (findings) => (this.#findings = findings));
    this.running = false;
  }
}
