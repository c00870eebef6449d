/**
 * The full mesh: one link to every announced member. Faults never close links; see faults.ts. Direct links go on
 * without the signaling server.
 */
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import type { AdmissionCheck, MeshMember, HelloSigner, HelloVerifier } from './hello.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { periodicCheckSlackMs, type Clock } from '#runtime/platform/clock.ts';
import type { ChannelSource } from './channel.ts';
import { ChunkAssemblerPool } from './framing.ts';
import { meshLimits } from './limits.ts';
import { unlimitedLinkMeter } from './link.ts';
import { MeshPeer, type MeshPeerContext } from './peer.ts';
import type {
  LinkStatus,
  MeshTransport,
  LinkMeter,
  FrameSection,
  SendOutcome,
} from './transport.ts';
import type { KeyCheck } from '#runtime/host/crypto/key-check.ts';
import type { CloseReason } from './close-reasons.ts';

export interface MeshOptions {
  readonly source: ChannelSource;
  /** Room code: proofs are valid in one room only. */
  readonly room: string;
  readonly signer: HelloSigner;
  readonly verify: HelloVerifier;
  readonly isAcceptableKey: KeyCheck;
  /** Number of this page load. Grows with each load of the same member. */
  readonly incarnation: number;
  /** Called for every hello, before any proof. Admits everybody if absent. */
  readonly admits?: AdmissionCheck;
  /** Rate-limits incoming frames. If absent, there are no limits. */
  readonly meter?: LinkMeter;
  readonly clock: Clock;
  /** The clock for deadlines that peers must meet, in handshakes and probes. */
  readonly timeoutClock: Clock;
  /** A random number in [0, 1), for the jitter of redials. */
  readonly random: () => number;
}

export class Mesh implements MeshTransport {
  readonly kind: MeshTransport['kind'];
  readonly self: MemberId;
  #peers = new Map<MemberId, MeshPeer>();
  #receivers: ((from: MemberId, sections: readonly FrameSection[]) => void)[] = [];
  #carried: (from: MemberId, bytes: Uint8Array) => void = () => undefined;
  #watchers: ((status: LinkStatus) => void)[] = [];
  readonly #assemblers = new ChunkAssemblerPool();
  #left = false;
  readonly #options: MeshOptions;

  constructor(options: MeshOptions) {
    this.#options = options;
    const { source, signer } = options;
    this.kind = source.kind;
    this.self = source.self;
    if (memberIdOf(signer.publicKey) !== source.self) throw new Error('the key is not of this id');
    source.onChannel((channel) => {
      const peer = this.#left ? undefined : this.#peer(channel.peer);
      if (peer === undefined) channel.close();
      else peer.opened(channel);
    });
    source.onDialRequest((id) => {
      if (!this.#left) this.#peer(id)?.dialRequested();
    });
    source.onStallReport?.((id) => this.#peers.get(id)?.stallReported());
    source.onFailed((id, why) => this.#peers.get(id)?.dialFailed(why));
    this.#tickLater();
  }

  /** Connects to `peer`. Call it when the signaling server reports that the peer is present, or has come back. */
  announce(peer: MemberId): void {
    if (peer !== this.self && !this.#left) this.#peer(peer)?.announce();
  }

  /** The signaling server lost `peer`: a direct link goes on, but it is not dialled again. */
  withdraw(peer: MemberId): void {
    this.#peers.get(peer)?.withdraw();
  }

  /** This tab slept or changed networks: replaces links that may be dead, without waiting for timeouts. */
  restart(how: 'at once' | 'unless it lives'): void {
    for (const peer of this.#peers.values()) peer.restart(how);
  }

  /** Like {@link restart}, but only for the link to `peer`, when the route to that peer has changed. */
  restartLink(peer: MemberId, how: 'at once' | 'unless it lives'): void {
    this.#peers.get(peer)?.restart(how);
  }

  /** Closes the link to `peer` with a reason. It is dialled again only when announced again. */
  drop(peer: MemberId, reason: CloseReason): void {
    this.#peers.get(peer)?.leave(reason);
  }

  /** The identity that `peer` last proved; `null` before its first link. */
  member(peer: MemberId): MeshMember | null {
    return this.#peers.get(peer)?.member ?? null;
  }

  send(to: MemberId, sections: readonly FrameSection[]): SendOutcome {
    return this.#peers.get(to)?.send(sections) ?? 'no-link';
  }

  idle(to: MemberId): boolean {
    return this.#peers.get(to)?.idle ?? false;
  }

  links(): readonly LinkStatus[] {
    return [...this.#peers.values()].map((peer) => peer.status());
  }

  onSections(receive: (from: MemberId, sections: readonly FrameSection[]) => void): void {
    this.#receivers.push(receive);
  }

  /** Receives the sections for other members of this tab. They go to no other receiver. */
  onCarried(receive: (from: MemberId, bytes: Uint8Array) => void): void {
    this.#carried = receive;
  }

  onLink(changed: (status: LinkStatus) => void): void {
    this.#watchers.push(changed);
  }

  leave(reason: CloseReason): void {
    if (this.#left) return;
    this.#left = true;
    for (const peer of this.#peers.values()) peer.leave(reason);
    this.#options.source.close();
  }

  #peer(id: MemberId): MeshPeer | undefined {
    const known = this.#peers.get(id);
    if (known !== undefined) return known;
    if (this.#peers.size >= meshLimits.peersMax && !this.#forgetOne()) return undefined;
    const peer = new MeshPeer(id, this.#context());
    this.#peers.set(id, peer);
    return peer;
  }

  #forgetOne(): boolean {
    for (const peer of this.#peers.values()) {
      if (peer.isForgettable) return this.#peers.delete(peer.id);
    }
    return false;
  }

  #context(): MeshPeerContext {
    const { source, room, signer, verify, incarnation, clock, timeoutClock } = this.#options;
    const { meter = unlimitedLinkMeter } = this.#options;
    return {
      source,
      meter,
      assemblers: this.#assemblers,
      handshake: {
        room,
        signer,
        verify,
        isAcceptableKey: this.#options.isAcceptableKey,
        incarnation,
        clock: timeoutClock,
        admits: this.#options.admits ?? (() => true),
      },
      clock,
      random: this.#options.random,
      sections: (from, sections) => {
        const own = sections.filter(({ kind }) => kind !== 'carried');
        for (const { kind, bytes } of sections) {
          const isCarried = kind === 'carried' && meter.count(from, kind, bytes.byteLength);
          if (isCarried) this.#carried(from, bytes);
        }
        if (own.length === 0) return;
        for (const receive of this.#receivers) receive(from, own);
      },
      changed: (status) => {
        for (const watch of this.#watchers) watch(status);
      },
    };
  }

  #tickLater(): void {
    const { clock } = this.#options;
    const due = clock.now() + meshLimits.tickMs;
    const tick = (): void => {
      if (this.#left) return;
      const timing = clock.now() - due > meshLimits.ownLagMs ? 'late' : 'on-time';
      const size = this.#peers.size < limits.smallRoomMax ? 'small' : 'large';
      for (const peer of this.#peers.values()) peer.tick({ timing, size });
      this.#tickLater();
    };
    clock.setTimeout(tick, meshLimits.tickMs, periodicCheckSlackMs);
  }
}
