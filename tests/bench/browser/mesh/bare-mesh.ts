/**
 * A full mesh of bare simple-peer connections in a page. It uses the same signaling server as a room, and the same rule
 * for who dials. It has no handshake, heartbeats or messages.
 */
import SimplePeer from 'simple-peer';
import type { SignalingClient } from '#runtime/room/entry/signaling-client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import {
  connectPage,
  AwaitableCounter,
  type EnterMeshOptions,
  type PageMesh,
} from './page-mesh.ts';

export class BareMesh implements PageMesh {
  readonly #peers = new Map<string, SimplePeer.Instance>();
  readonly #open = new AwaitableCounter();

  async enter(options: EnterMeshOptions): Promise<string> {
    const { signaling, identity } = await connectPage(options);
    const { id } = identity;
    signaling.onSignal((from, data) =>
      this.#peer(signaling, from, from < id).signal(JSON.parse(data)),
    );
    return new Promise((resolve) => {
      signaling.on((event) => {
        if (event.type === 'joined') resolve(event.code);
        const come = event.type === 'joined' ? event.members : [];
        for (const other of event.type === 'arrived' ? [event.member] : come) {
          if (id < other.id) this.#peer(signaling, other.id as MemberId, false);
        }
      });
    });
  }

  linked(others: number): Promise<void> {
    return this.#open.reaches(others);
  }

  #peer(signaling: SignalingClient, id: MemberId, answers: boolean): SimplePeer.Instance {
    const known = this.#peers.get(id);
    if (known) return known;
    const config = { iceServers: [...signaling.iceServers] };
    const peer = new SimplePeer({ initiator: !answers, trickle: true, config });
    this.#peers.set(id, peer);
    peer.on('signal', (signal) => signaling.send(id, JSON.stringify(signal)));
    peer.on('error', (error) => console.error(`bare: ${error.message}`));
    peer.on('connect', () => this.#open.add());
    return peer;
  }
}
