/** The mesh of a room in a page, without the room: only the links with their own messages. */
import { FaultyMesh } from '#runtime/mesh/faults.ts';
import { Mesh } from '#runtime/mesh/mesh.ts';
import { BestPathSource } from '#runtime/mesh/best-path-source.ts';
import { RelaySource } from '#runtime/mesh/relay/relay-source.ts';
import { SimplePeerSource } from '#runtime/mesh/webrtc/simple-peer-source.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { simplePeerWebRtc } from '#runtime/mesh/webrtc/simple-peer-channel.ts';
import {
  connectPage,
  AwaitableCounter,
  type ConnectedPage,
  type EnterMeshOptions,
  type PageMesh,
} from './page-mesh.ts';

export class SynodMesh implements PageMesh {
  readonly #up = new AwaitableCounter();

  async enter(options: EnterMeshOptions): Promise<string> {
    const entered = await connectPage(options);
    return new Promise((resolve) => {
      entered.signaling.on((event) => {
        if (event.type === 'arrived') mesh.announce(event.member.id as MemberId);
        if (event.type !== 'joined') return;
        for (const { id } of event.members) mesh.announce(id as MemberId);
        resolve(event.code);
      });
      const mesh = this.#mesh(entered);
    });
  }

  linked(others: number): Promise<void> {
    return this.#up.reaches(others);
  }

  #mesh({ signaling, identity, signer, clock }: ConnectedPage): Mesh {
    const direct = new SimplePeerSource(identity.id, signaling, clock, simplePeerWebRtc);
    const mesh = new Mesh({
      source: new BestPathSource(direct, new RelaySource(identity.id, signaling, clock), clock),
      room: 'BENCH2',
      signer,
      verify: browserThreadPlatform.crypto.verify,
      incarnation: 1,
      clock,
      timeoutClock: clock,
    });
    const known = new Set<MemberId>();
    new FaultyMesh(mesh, { clock }).onLink(({ peer, state }) => {
      if (state !== 'up' || known.has(peer)) return;
      known.add(peer);
      this.#up.add();
    });
    return mesh;
  }
}
