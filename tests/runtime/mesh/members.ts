/** Members for the tests of the links: real keys, real handshakes. */
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import type { HelloSigner, HelloVerifier } from '#runtime/mesh/hello.ts';
import { ed25519 } from '@noble/curves/ed25519.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ChannelSource } from '#runtime/mesh/channel.ts';

import { Mesh, type MeshOptions } from '#runtime/mesh/mesh.ts';
import type { LinkStatus, Section } from '#runtime/mesh/transport.ts';
import { PlainClock } from '#runtime/tab/clock.ts';

export interface Keys extends HelloSigner {
  readonly id: MemberId;
}

export function newKeys(): Keys {
  const secretKey = ed25519.utils.randomSecretKey();
  const publicKey = ed25519.getPublicKey(secretKey);
  return {
    id: memberIdOf(publicKey),
    publicKey,
    sign: (message) => Promise.resolve(ed25519.sign(message, secretKey)),
  };
}

/** This many members, sorted by id: the first one dials. */
export function newKeysInOrder(count: number): Keys[] {
  return Array.from({ length: count }, newKeys).sort((a, b) => (a.id < b.id ? -1 : 1));
}

export const verify: HelloVerifier = (publicKey, message, signature) =>
  Promise.resolve(ed25519.verify(signature, message, publicKey));

export interface Received {
  readonly from: MemberId;
  readonly section: Section;
}

/** A mesh that notes everything it receives. */
export class TestMember {
  readonly mesh: Mesh;
  readonly received: Received[] = [];
  readonly statuses: LinkStatus[] = [];

  constructor(
    readonly keys: Keys,
    source: ChannelSource,
    options: Partial<MeshOptions> = {},
  ) {
    const { clock = new PlainClock() } = options;
    this.mesh = new Mesh({
      source,
      room: 'ABCDEF',
      signer: keys,
      verify,
      incarnation: 1,
      clock,
      patience: clock,
      ...options,
    });
    this.mesh.onSections((from, sections) => {
      for (const section of sections) this.received.push({ from, section });
    });
    this.mesh.onLink((status) => this.statuses.push(status));
  }

  get id(): MemberId {
    return this.keys.id;
  }

  link(peer: TestMember | MemberId): LinkStatus | undefined {
    const id = typeof peer === 'string' ? peer : peer.id;
    return this.mesh.links().find((status) => status.peer === id);
  }
}

/** Bytes that depend on their position and on the seed. */
export function pattern(size: number, seed: number): Uint8Array {
  const bytes = new Uint8Array(size);
  for (let i = 0; i < size; i++) bytes[i] = (i * 31 + (i >>> 8) * 7 + seed) & 0xff;
  return bytes;
}

export const section = (kind: Section['kind'], bytes: Uint8Array): Section => ({ kind, bytes });
