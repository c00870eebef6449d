/** Shared code of the benchmark's meshes in a page: a key, the connection to the signaling server, and a counter. */
import { bytesToHex } from '@noble/hashes/utils.js';
import { signalingOverWebSocket } from '#runtime/room/entry/signaling-connection.ts';
import {
  createIdentity,
  createIdentitySigner,
  type Identity,
} from '#runtime/room/seats/identity.ts';
import { SignalingClient } from '#runtime/room/entry/signaling-client.ts';
import { PlainClock, type Clock } from '#runtime/tab/clock.ts';
import type { HelloSigner } from '#runtime/mesh/hello.ts';
import { browserPagePlatform } from '#runtime/platform/browser.ts';

export interface EnterMeshOptions {
  /** Address of the signaling server. */
  readonly url: string;
  readonly name: string;
  /** `null`: opens a room. */
  readonly code: string | null;
}

/** One tab of a mesh. */
export interface PageMesh {
  /** Resolves to the room's code. */
  enter(options: EnterMeshOptions): Promise<string>;
  /** Resolves once there are `others` links. */
  linked(others: number): Promise<void>;
}

export interface ConnectedPage {
  readonly signaling: SignalingClient;
  readonly identity: Identity;
  readonly signer: HelloSigner;
  readonly clock: Clock;
}

/** Sends a new member's request to enter to the signaling server; does not wait for the answer. */
export async function connectPage({ url, name, code }: EnterMeshOptions): Promise<ConnectedPage> {
  const identity = createIdentity(browserPagePlatform);
  const signer = await createIdentitySigner(browserPagePlatform, identity);
  const clock = new PlainClock();
  const open = signalingOverWebSocket(browserPagePlatform, url);
  const member = { id: identity.id, name, publicKey: bytesToHex(identity.publicKey) };
  const signaling = new SignalingClient({ open, member, signer, clock, policy: () => null });
  signaling.enter(code === null ? { type: 'create' } : { type: 'join', code });
  return { signaling, identity, signer, clock };
}

export class AwaitableCounter {
  #count = 0;
  #grown: () => void = () => undefined;

  add(): void {
    this.#count++;
    this.#grown();
  }

  async reaches(count: number): Promise<void> {
    while (this.#count < count) await new Promise<void>((resolve) => (this.#grown = resolve));
  }
}
