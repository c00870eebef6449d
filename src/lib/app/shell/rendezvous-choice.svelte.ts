/** Where the tabs of a room find each other. The person chooses before entering a room. */
import type { PeerPlace } from '#runtime/room/entry/rendezvous.ts';
import { parseCode } from '#signaling/rules/messages.ts';
import {
  founderIn,
  invitationElsewhere,
  learnAddresses,
  placeIn,
  placeQuery,
  roomHash,
  rendezvousFor,
  ownPeerServerAnswers,
} from '#ui/base/addresses/addresses.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';

/** The public PeerServer of the PeerJS project, and a STUN server, without which a room works on one LAN only. */
const publicPlace: PeerPlace = {
  server: 'https://0.peerjs.com/',
  ice: 'stun:stun.l.google.com:19302',
};
/** The optional PeerServer of our own server, relative to the page. */
const ownPlace: PeerPlace = { server: 'peerjs/', ice: '' };

export const needsNetwork =
  'A room needs a network, and this device reaches no server. Lessons and “Try alone” work without one.';

export class RendezvousChoice {
  /** Whether the page came from a Synod server; `null` until that is known. */
  ours = $state<boolean | null>(null);
  /** `null`: the page's own server. */
  place = $state.raw<PeerPlace | null>(null);
  readonly #platform: PagePlatform;
  #learning: Promise<void> | null = null;

  constructor(platform: PagePlatform) {
    this.#platform = platform;
  }

  /** Probes for a Synod server, until the site has answered. On a static host, chooses a PeerServer. */
  learn(): Promise<void> {
    return (this.#learning ??= this.#learn());
  }

  /** The address that a typed code or a pasted link leads to; `null` if `typed` is neither. */
  async addressOf(typed: string): Promise<string | null> {
    const elsewhere = invitationElsewhere(this.#platform, typed);
    const code = parseCode(typed);
    if (elsewhere !== null || code === null) return elsewhere;
    await this.learn();
    return roomHash({ code, founder: founderIn(typed) }, placeIn(typed) ?? this.place);
  }

  /** The chosen place as the end of an address. */
  get query(): string {
    return placeQuery(this.place);
  }

  async #learn(): Promise<void> {
    this.ours = await learnAddresses(this.#platform);
    if (this.ours === null) this.#learning = null;
    if (this.ours === false) this.place ??= publicPlace;
  }

  /** Whether there is any server to try. A laptop without a network still reaches its own, so `onLine` cannot tell. */
  async isReachable(): Promise<boolean> {
    await (this.#platform.isOnline() ? this.learn() : this.#learn());
    return this.ours !== null || (this.place !== null && this.#platform.isOnline());
  }

  /** Goes back to the default. */
  reset(): void {
    this.place = this.ours === false ? (this.place ?? publicPlace) : null;
  }

  readonly actions = {
    byServer: (): void => {
      this.place = null;
    },
    byPeers: (): void => void this.#byPeers(),
    choose: (place: PeerPlace): void => {
      this.place = place;
    },
  };

  /** Why the chosen place does not work; `null` if it does. */
  get problem(): string | null {
    const outcome = rendezvousFor(this.#platform, this.place);
    return outcome.ok ? null : outcome.error;
  }

  /** Chooses the PeerServer of our own server if it has one, else the public one. */
  async #byPeers(): Promise<void> {
    this.place = (await ownPeerServerAnswers(this.#platform)) ? ownPlace : publicPlace;
  }
}
