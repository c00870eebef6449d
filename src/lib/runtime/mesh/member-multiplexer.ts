/**
 * Lets several members in one tab share the links of that tab. One member, the tab's person, has links of its own. The
 * others, its bots, reach each other in memory. They reach members of another tab over the link between
 * the persons of the two tabs, in sections of kind `carried`:
 *
 * | to (16) | from (16) | a frame of relay-source.ts; nothing: `from` is not there |
 *
 * What is carried is an ordinary link between two members, with its own handshake and heartbeats. A tab has only the
 * keys of its own bots, so it cannot impersonate anybody else.
 */
import { bytesToHex, concatBytes, hexToBytes } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import type { ChannelSource } from './channel.ts';
import { LoopbackHub } from './loopback.ts';
import type { Mesh } from './mesh.ts';
import { RelaySource } from './relay/relay-source.ts';
import type { FrameRelay } from './signaling.ts';
import { RoutingChannelSource } from './routing-channel-source.ts';

const idBytes = 16;
const headerBytes = 2 * idBytes;
const nothing = new Uint8Array();

export interface MemberMultiplexerOptions {
  /** The member id of the person who uses this tab. */
  readonly self: MemberId;
  /** Returns the person whose tab runs `member`. For a member with its own links, that is the member itself. */
  readonly tabOf: (member: MemberId) => MemberId;
  readonly clock: Clock;
  /** Two connected ports, for the links within the tab. */
  readonly ports: readonly [MessagePort, MessagePort];
}

/** The callbacks of one member of this tab, for the frames that are tunnelled through the tab's links. */
interface Endpoint {
  readonly relayed: (from: MemberId, bytes: Uint8Array) => void;
  readonly undelivered: (to: MemberId) => void;
  /** The members to which this endpoint has sent frames. */
  readonly others: Set<MemberId>;
}

interface Carried {
  readonly to: MemberId;
  readonly from: MemberId;
  readonly bytes: Uint8Array;
}

export class MemberMultiplexer {
  readonly #options: MemberMultiplexerOptions;
  readonly #hub: LoopbackHub;
  readonly #endpoints = new Map<MemberId, Endpoint>();
  #mesh: Mesh | null = null;

  constructor(options: MemberMultiplexerOptions) {
    this.#hub = new LoopbackHub(options.ports);
    this.#options = options;
  }

  /** The channel source of the tab's person. It uses `direct` for other people, and also reaches the bots of all tabs. */
  own(direct: ChannelSource): ChannelSource {
    const { self, tabOf } = this.#options;
    const [near, carried] = this.#within(self);
    return new RoutingChannelSource([direct, near, carried], (peer) => {
      if (this.#hub.member(peer)) return near;
      return tabOf(peer) === peer ? direct : carried;
    });
  }

  /** Channels for a bot of this tab. */
  botSource(id: MemberId): ChannelSource {
    const [near, carried] = this.#within(id);
    return new RoutingChannelSource([near, carried], (peer) =>
      this.#hub.member(peer) ? near : carried,
    );
  }

  /** Starts tunnelling frames through `mesh`, the links of the person who uses this tab. */
  connect(mesh: Mesh): void {
    this.#mesh = mesh;
    mesh.onCarried((from, bytes) => this.#receive(from, bytes));
    mesh.onLink(({ peer, state }) => {
      if (state === 'down') this.#lose(peer);
    });
  }

  #within(id: MemberId): [near: ChannelSource, carried: ChannelSource] {
    const { clock } = this.#options;
    return [this.#hub.source(id), new RelaySource(id, this.#relay(id), clock, 'carried')];
  }

  #relay(self: MemberId): FrameRelay {
    let relayed: Endpoint['relayed'] = () => undefined;
    let undelivered: Endpoint['undelivered'] = () => undefined;
    const endpoint: Endpoint = {
      relayed: (from, bytes) => relayed(from, bytes),
      undelivered: (to) => undelivered(to),
      others: new Set(),
    };
    this.#endpoints.set(self, endpoint);
    const unregister = (): void => {
      if (this.#endpoints.get(self) === endpoint) this.#endpoints.delete(self);
    };
    return {
      connected: true,
      relay: (to, bytes) => {
        endpoint.others.add(to);
        const tab = this.#options.tabOf(to);
        // If `to` is no longer a bot, the link to its tab is this same channel, and a channel cannot tunnel through
        // itself.
        const isCircular = tab === to && self === this.#options.self;
        if (isCircular || !this.#carry(tab, { to, from: self, bytes })) undelivered(to);
      },
      onRelayed: (receive) => {
        relayed = receive;
        return unregister;
      },
      onUndelivered: (failed) => {
        undelivered = failed;
        return unregister;
      },
      // There is no common connection to lose: each link fails separately.
      onLost: () => () => undefined,
    };
  }

  #carry(tab: MemberId, { to, from, bytes }: Carried): boolean {
    const section = concatBytes(hexToBytes(to), hexToBytes(from), bytes);
    const outcome = this.#mesh?.send(tab, [{ kind: 'carried', bytes: section }]);
    return outcome !== undefined && outcome !== 'no-link';
  }

  #receive(tab: MemberId, section: Uint8Array): void {
    const to = bytesToHex(section.subarray(0, idBytes)) as MemberId;
    const from = bytesToHex(section.subarray(idBytes, headerBytes)) as MemberId;
    if (section.byteLength < headerBytes) return;
    const bytes = section.subarray(headerBytes);
    // A tab may send only for its own members. A new bot's first frame may arrive before the room config that lists it.
    const isOfTab = this.#options.tabOf(from) === tab;
    const endpoint = isOfTab ? this.#endpoints.get(to) : undefined;
    if (bytes.byteLength === 0) endpoint?.undelivered(from);
    else if (endpoint) endpoint.relayed(from, bytes);
    else this.#carry(tab, { to: from, from: to, bytes: nothing });
  }

  /** Fails all channels that were tunnelled through the link to `tab`, which is down. */
  #lose(tab: MemberId): void {
    for (const { others, undelivered } of this.#endpoints.values()) {
      for (const other of others) if (this.#options.tabOf(other) === tab) undelivered(other);
    }
  }
}
