/**
 * The address at which other devices open this page: the server's `--public-url`, or else the page's own. For a page that
 * was opened as `localhost`, the server lists the addresses of this machine, and the person may choose among them.
 */
import { addressWarning, type LanAddress } from '#signaling/rules/lan-address.ts';
import type { TimerHandle } from '#runtime/platform/clock.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';
import { withJitter } from '#runtime/version/retry.ts';
import { isLocalhostUrl, pageUrl, pageUrlAt, seemsPublic } from './addresses.ts';
import { askServer, fetchLanAddresses } from './server-addresses.ts';

/** The storage key of the chosen network interface. We store its name, so the choice survives a new IP address. */
const choiceKey = 'synod-interface';
/** How often the page polls the server for its addresses. */
const refreshMs = 3_000;
/** After each failure in a row, the pause doubles up to this: a whole hall may be asking a busy tunnel. */
const retryMsMax = 30_000;

export class SiteAddress {
  /** The server's public address, or its LAN addresses, best first. Empty if the page's own address is right. */
  choices = $state.raw<readonly LanAddress[]>([]);
  /** The address that links for other devices use; `null` if `choices` is empty. */
  chosen = $state.raw<LanAddress | null>(null);
  /** Called after {@link url} has changed. */
  onChange: () => void = () => undefined;
  readonly #platform: PagePlatform;
  /** The last announced address, which guests may have scanned as a QR code. */
  #announced = $state.raw<LanAddress | null>(null);
  #timer: TimerHandle | null = null;
  #retryMs = refreshMs;

  constructor(platform: PagePlatform) {
    this.#platform = platform;
  }

  /** The URL at which other devices open this page, without a query or a hash. */
  get url(): string {
    return this.chosen ? pageUrlAt(this.#platform, this.chosen) : pageUrl(this.#platform);
  }

  /** Whether guests may come from any network, and not only from the server's. */
  get isPublic(): boolean {
    return this.chosen?.kind === 'public' || seemsPublic(this.url);
  }

  /** Every known address of this page. */
  get allUrls(): string[] {
    return [
      pageUrl(this.#platform),
      ...this.choices.map((address) => pageUrlAt(this.#platform, address)),
    ];
  }

  /** Why other devices may not reach {@link url}; empty if no problem is known. */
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

  /** Selects the network interface `name`. Selecting the first one clears the stored preference. */
  choose(name: string): void {
    const { browserStorage } = this.#platform;
    if (name === this.choices[0]?.name) browserStorage.drop(choiceKey);
    else browserStorage.set(choiceKey, name);
    this.#update(this.choices);
  }

  /**
   * Fetches the server's addresses, and retries until it has them. A page at `localhost` then keeps polling. Resolves to
   * `true` for a Synod server, `false` for a static host, and `null` if neither answers.
   */
  async refresh(): Promise<boolean | null> {
    const platform = this.#platform;
    const answer = await askServer(platform);
    if (answer === 'static host') return false;
    if (answer === 'no answer') {
      if (platform.isFromSynodServer()) this.#retry();
      return null;
    }
    const addresses = await fetchLanAddresses(platform, answer);
    if (addresses === null) {
      this.#retry();
      return true;
    }
    this.#update(addresses);
    this.#retryMs = refreshMs;
    if (isLocalhostUrl(platform.href())) this.#refreshAfter(refreshMs);
    return true;
  }

  #retry(): void {
    this.#refreshAfter(withJitter(this.#retryMs, this.#platform.random()));
    this.#retryMs = Math.min(2 * this.#retryMs, retryMsMax);
  }

  #refreshAfter(ms: number): void {
    const { clock } = this.#platform;
    if (this.#timer !== null) clock.clear(this.#timer);
    this.#timer = clock.setTimeout(() => void this.refresh(), ms);
  }

  #update(choices: readonly LanAddress[]): void {
    const before = this.url;
    const wanted = this.#platform.browserStorage.get(choiceKey);
    this.choices = choices;
    this.chosen = choices.find(({ name }) => name === wanted) ?? choices[0] ?? null;
    this.#announced ??= this.chosen;
    if (this.url !== before) this.onChange();
  }
}
