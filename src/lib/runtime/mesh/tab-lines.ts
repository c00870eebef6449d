/**
 * Lets several members in one tab share the links of that tab. One member, the tab's person, has links of its own. The
 * others, its bots, reach each other in memory. They reach members of another tab over the link between
 * the persons of the two tabs, in sections of kind `carried`:
 *
 * | to (16) | from (16) | a frame of relay.ts; nothing: `from` is not there |
 *
 * What is carried is an ordinary link between two members, with its own handshake and heartbeats. A tab has only the
 * keys of its own bots, so it cannot impersonate anybody else.
 */
import { bytesToHex, concatBytes, hexToBytes } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Clock } from '#runtime/tab/clock.ts';
import type { ChannelSource } from './channel.ts';
import { LoopbackHub } from './loopback.ts';
import type { Mesh } from './mesh.ts';
import { RelaySource } from './relay/relay.ts';
import type { Relay } from './signaling.ts';
import { TabsSource } from './tabs-source.ts';

const idBytes = 16;
const headerBytes = 2 * idBytes;
const nothing = new Uint8Array();

export interface TabLinesOptions {
  /** The tab's person. */
  readonly self: MemberId;
  /** The member in whose tab a member runs: its own id for everybody with links of their own. */
  readonly tabOf: (member: MemberId) => MemberId;
  readonly clock: Clock;
  /** Two connected ports, for the links within the tab. */
  readonly ports: readonly [MessagePort, MessagePort];
}

/** Callbacks for one member of this tab whose frames are carried. */
interface Extension {
  readonly relayed: (from: MemberId, bytes: Uint8Array) => void;
  readonly undelivered: (to: MemberId) => void;
  /** Members to whom it has sent frames. */
  readonly others: Set<MemberId>;
}

interface Carried {
  readonly to: MemberId;
  readonly from: MemberId;
  readonly bytes: Uint8Array;
}

export class TabLines {
  readonly #options: TabLinesOptions;
  readonly #hub: LoopbackHub;
  readonly #extensions = new Map<MemberId, Extension>();
  #lines: Mesh | null = null;

  constructor(options: TabLinesOptions) {
    this.#hub = new LoopbackHub(options.ports);
    this.#options = options;
  }

  /** Channels for the tab's person: those of `direct`, and to the bots of this tab and of others. */
  own(direct: ChannelSource): ChannelSource {
    const { self, tabOf } = this.#options;
    const [near, carried] = this.#within(self);
    return new TabsSource([direct, near, carried], (peer) => {
      if (this.#hub.member(peer)) return near;
      return tabOf(peer) === peer ? direct : carried;
    });
  }

  /** Channels for a bot of this tab. */
  lodger(id: MemberId): ChannelSource {
    const [near, carried] = this.#within(id);
    return new TabsSource([near, carried], (peer) => (this.#hub.member(peer) ? near : carried));
  }

  /** From now on the links of the tab's person, `lines`, carry the frames. */
  connect(lines: Mesh): void {
    this.#lines = lines;
    lines.onCarried((from, bytes) => this.#receive(from, bytes));
    lines.onLink(({ peer, state }) => {
      if (state === 'down') this.#lose(peer);
    });
  }

  #within(id: MemberId): [near: ChannelSource, carried: ChannelSource] {
    const { clock } = this.#options;
    return [this.#hub.source(id), new RelaySource(id, this.#relay(id), clock, 'carried')];
  }

  #relay(self: MemberId): Relay {
    let relayed: Extension['relayed'] = () => undefined;
    let undelivered: Extension['undelivered'] = () => undefined;
    const extension: Extension = {
      relayed: (from, bytes) => relayed(from, bytes),
      undelivered: (to) => undelivered(to),
      others: new Set(),
    };
    this.#extensions.set(self, extension);
    const hangUp = (): void => {
      if (this.#extensions.get(self) === extension) this.#extensions.delete(self);
    };
    return {
      connected: true,
      relay: (to, bytes) => {
        extension.others.add(to);
        const line = this.#options.tabOf(to);
        // `to` has ceased to be a bot. The person's link to it is this very channel, which cannot carry itself.
        const isCircular = line === to && self === this.#options.self;
        if (isCircular || !this.#carry(line, { to, from: self, bytes })) undelivered(to);
      },
      onRelayed: (receive) => {
        relayed = receive;
        return hangUp;
      },
      onUndelivered: (failed) => {
        undelivered = failed;
        return hangUp;
      },
      // There is no common connection to lose: each link fails separately.
      onLost: () => () => undefined,
    };
  }

  #carry(line: MemberId, { to, from, bytes }: Carried): boolean {
    const section = concatBytes(hexToBytes(to), hexToBytes(from), bytes);
    const outcome = this.#lines?.send(line, [{ kind: 'carried', bytes: section }]);
    return outcome !== undefined && outcome !== 'no-link';
  }

  #receive(line: MemberId, section: Uint8Array): void {
    const to = bytesToHex(section.subarray(0, idBytes)) as MemberId;
    const from = bytesToHex(section.subarray(idBytes, headerBytes)) as MemberId;
    if (section.byteLength < headerBytes) return;
    const bytes = section.subarray(headerBytes);
    // A tab may speak only for its own members. The first frame of a new one may come before the room config that names it.
    const isOfLine = this.#options.tabOf(from) === line;
    const extension = isOfLine ? this.#extensions.get(to) : undefined;
    if (bytes.byteLength === 0) extension?.undelivered(from);
    else if (extension) extension.relayed(from, bytes);
    else this.#carry(line, { to: from, from: to, bytes: nothing });
  }

  /** The link to `line` is gone, and with it what it carried. */
  #lose(line: MemberId): void {
    for (const { others, undelivered } of this.#extensions.values()) {
      for (const other of others) if (this.#options.tabOf(other) === line) undelivered(other);
    }
  }
}
