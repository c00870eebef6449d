/**
 * The address at which other devices open this page. That is the page's own, unless it was opened as `localhost`. Then
 * the server lists the addresses of this machine, and the person may choose among them.
 */
import * as v from 'valibot';
import { addressWarning, lanAddressSchema, type LanAddress } from '#signaling/rules/lan-address.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';
import { isLocalhostUrl, pageUrl } from './addresses.ts';

/** The name of the chosen interface, for all tabs of this browser. It outlasts a change of that interface's address. */
const choiceKey = 'synod-interface';
/** Pause between two questions to the server. */
const refreshMs = 3_000;

export class SiteAddress {
  /** Best first. Empty on every machine but the server's. */
  choices = $state.raw<readonly LanAddress[]>([]);
  /** `null` without choices. */
  chosen = $state.raw<LanAddress | null>(null);
  /** Called after {@link url} has changed. */
  onChange: () => void = () => undefined;
  readonly #platform: PagePlatform;
  /** The address that guests may have scanned. */
  #announced = $state.raw<LanAddress | null>(null);
  #isFollowing = false;

  constructor(platform: PagePlatform) {
    this.#platform = platform;
  }

  /** Without a query or a hash. */
  get url(): string {
    return this.chosen ? this.#urlAt(this.chosen) : pageUrl(this.#platform);
  }

  /** Every known address of this page. */
  get allUrls(): string[] {
    return [pageUrl(this.#platform), ...this.choices.map((address) => this.#urlAt(address))];
  }

  /** Why other devices may not reach {@link url}; empty if nothing speaks against it. */
  get warning(): string {
    if (this.chosen) return addressWarning(this.chosen);
    if (!isLocalhostUrl(this.url)) return '';
    return 'Other devices cannot open this link. Join a network, or open Synod at this device’s network address.';
  }

  /** Whether the address differs from that at the last call of {@link acknowledge}. */
  get hasChanged(): boolean {
    return this.chosen !== null && this.chosen.url !== this.#announced?.url;
  }

  acknowledge(): void {
    this.#announced = this.chosen;
  }

  /** Choosing the best address leaves the choice to the server again. */
  choose(name: string): void {
    const { browserStorage } = this.#platform;
    if (name === this.choices[0]?.name) browserStorage.drop(choiceKey);
    else browserStorage.set(choiceKey, name);
    this.#update(this.choices);
  }

  /**
   * Asks the server for its addresses; a page at `localhost` then keeps asking. Resolves to whether the server is ours:
   * a static host does not answer this. `null`: no server answers, so the page came from the browser's copy.
   */
  async refresh(): Promise<boolean | null> {
    const here = new URL(pageUrl(this.#platform));
    const answer = await this.#platform.fetch(new URL('addresses', here)).catch(() => null);
    // A proxy answers like this for a server that is down.
    if (!answer || answer.status >= 500) return null;
    const listed: unknown = await answer.json().catch(() => null);
    if (!Array.isArray(listed)) return false;
    if (!isLocalhostUrl(here.href)) return true;
    const addresses = listed.filter((address) => v.is(lanAddressSchema, address));
    // If the port differs from the page's, there is a proxy, and only the proxy knows the right address.
    this.#update(addresses.filter(({ url }) => new URL(url).port === here.port));
    if (!this.#isFollowing) this.#follow();
    return true;
  }

  #follow(): void {
    this.#isFollowing = true;
    this.#platform.clock.setTimeout(
      () => void this.refresh().then(() => this.#follow()),
      refreshMs,
    );
  }

  #update(choices: readonly LanAddress[]): void {
    const before = this.url;
    const wanted = this.#platform.browserStorage.get(choiceKey);
    this.choices = choices;
    this.chosen = choices.find(({ name }) => name === wanted) ?? choices[0] ?? null;
    this.#announced ??= this.chosen;
    if (this.url !== before) this.onChange();
  }

  #urlAt({ url }: LanAddress): string {
    return new URL(url).origin + new URL(this.#platform.href()).pathname;
  }
}
