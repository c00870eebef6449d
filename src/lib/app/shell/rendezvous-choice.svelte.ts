/** Chooses the signaling server through which a room's tabs find each other, before the person enters a room. */
import type { PeerServerConfig } from '#runtime/room/entry/rendezvous.ts';
import { loadPeerServerConfig } from '#runtime/room/entry/room-record.ts';
import type { Seat } from '#runtime/room/seats/seats.ts';
import { delay } from '#runtime/platform/clock.ts';
import { parseRoomCode } from '#signaling/rules/messages.ts';
import {
  parseFounderId,
  findOtherSiteInvitation,
  parsePeerServerParams,
  roomHash,
  rendezvousFor,
} from '#ui/base/addresses/addresses.ts';
import { foreignIceHostsOf, peerServerHostsOf } from '#ui/base/addresses/peer-server-params.ts';
import { isOwnServerUp, stunHostOf } from '#ui/base/addresses/server-addresses.ts';
import { SiteAddress } from '#ui/base/addresses/site-address.svelte.ts';
import { blockedSocketsText } from '#ui/base/kit/text/notices.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';

/** The public PeerServer of the PeerJS project, and a STUN server, without which a room works on one LAN only. */
const publicPlace: PeerServerConfig = {
  server: 'https://0.peerjs.com/',
  ice: 'stun:stun.l.google.com:19302',
};
/**
 * A placeholder on the page's own site, where no PeerServer has to answer. In a PeerServer room, the tabs of one browser
 * find each other without any server.
 */
const offlinePlace: PeerServerConfig = { server: 'peerjs/', ice: '' };

/** A demo's timeout for the site's answer, in ms. If a network drops all packets, a request hangs for minutes. */
const siteAnswerMsMax = 10_000;

export const needsNetworkText =
  'A room needs a network, and this device reaches no server. The demos, lessons and “Try alone” work without one.';

export class RendezvousChoice {
  /** Whether the page came from a Synod server; `null` until that is known. No later answer turns `true` into `false`. */
  hasOwnServer = $state<boolean | null>(null);
  /** The chosen PeerServer; `null` for the page's own server. */
  place = $state.raw<PeerServerConfig | null>(null);
  readonly site: SiteAddress;
  readonly #platform: PagePlatform;
  #discovery: Promise<boolean> | null = null;

  constructor(platform: PagePlatform) {
    this.#platform = platform;
    this.site = new SiteAddress(platform);
    if (platform.isFromSynodServer()) this.hasOwnServer = true;
  }

  /** Probes for a Synod server, until the site has answered. On a static host, chooses a PeerServer. Resolves to whether it has answered. */
  discover(): Promise<boolean> {
    return (this.#discovery ??= this.#discover());
  }

  /** The address that a typed code or a pasted link leads to; `null` if `typed` is neither. */
  async addressOf(typed: string): Promise<string | null> {
    const elsewhere = findOtherSiteInvitation(this.site.allUrls, typed);
    const code = parseRoomCode(typed);
    if (elsewhere !== null || code === null) return elsewhere;
    if (!this.hasOwnServer) await this.discover();
    return roomHash(
      { code, founder: parseFounderId(typed) },
      parsePeerServerParams(typed) ?? this.place,
    );
  }

  async #discover(): Promise<boolean> {
    const isSynodServer = await this.site.refresh();
    this.hasOwnServer ||= isSynodServer;
    if (isSynodServer === null) this.#discovery = null;
    if (this.hasOwnServer === false) this.place ??= publicPlace;
    return isSynodServer !== null;
  }

  /** Whether to open the WebSocket, whatever a tunnel does to other requests. It has its own timeout and retries. */
  get #expectsOwnServer(): boolean {
    return this.hasOwnServer === true && this.#platform.isOnline();
  }

  /** Whether there is any server to try. A laptop without a network still reaches its own, so `onLine` cannot tell. */
  async isReachable(): Promise<boolean> {
    if (this.#expectsOwnServer) return true;
    const hasAnswered = await (this.#platform.isOnline() ? this.discover() : this.#discover());
    return hasAnswered || (this.place !== null && this.#platform.isOnline());
  }

  /** If this page's site does not answer now, goes on without a server, so that a demo still runs. */
  async allowWithoutServer(): Promise<void> {
    if (this.place !== null || this.#expectsOwnServer) return;
    const late = delay(this.#platform.clock, siteAnswerMsMax);
    if (!(await Promise.race([this.#discover(), late]))) this.giveUpOwnServer();
  }

  /** Chooses {@link offlinePlace}. The public PeerServer would be a third party that nobody has asked for. */
  giveUpOwnServer(): void {
    this.place ??= offlinePlace;
  }

  /**
   * Why the chosen server cannot be used; empty if it can. A PeerServer need not be reachable, since another tab may
   * let this one in.
   */
  async check(): Promise<string> {
    const mayWork = this.place !== null || (await this.isReachable());
    return this.problem ?? (mayWork ? '' : needsNetworkText);
  }

  /** Resolves to the chosen server, or, if none is chosen, to the one that `seat` used before. */
  async resolveFor(seat: Seat): Promise<ReturnType<typeof rendezvousFor>> {
    const used = await loadPeerServerConfig(seat);
    this.place ??= used;
    return rendezvousFor(this.#platform, this.place, () => stunHostOf(this.site.choices));
  }

  /** The hosts besides this site that a room contacts. `named` are the STUN and TURN servers that our own server names. */
  thirdParties(named: readonly RTCIceServer[]): readonly string[] {
    if (this.place !== null) return peerServerHostsOf(this.place, this.#platform.href());
    return foreignIceHostsOf(named, this.site.allUrls);
  }

  /** The message to show while reconnecting to the server. `why` is the server's reason, or empty if it gave none. */
  async retryText(why: string): Promise<string> {
    if (why === '' && this.place === null && (await isOwnServerUp(this.#platform)))
      return `${blockedSocketsText(this.#platform.userAgent())} Trying again.`;
    const isOnline = this.#platform.isOnline();
    if (!isOnline && (why === '' || this.place !== null))
      return `${needsNetworkText} Trying again.`;
    return `${why || 'The server does not answer yet.'} Trying again.`;
  }

  /** Returns to the page's own server. On a static host, keeps the chosen PeerServer, or else uses the public one. */
  reset(): void {
    const chosen = this.place?.server === offlinePlace.server ? null : this.place;
    this.place = this.hasOwnServer === false ? (chosen ?? publicPlace) : null;
  }

  readonly actions = {
    useOwnServer: (): void => {
      this.place = null;
    },
    usePeerServer: (): void => {
      this.place = publicPlace;
    },
    choose: (place: PeerServerConfig): void => {
      this.place = place;
    },
  };

  /** Why the chosen server cannot be used; `null` if it can. */
  get problem(): string | null {
    const outcome = rendezvousFor(this.#platform, this.place);
    return outcome.ok ? null : outcome.error;
  }
}
