/** Members for the tests of the links: real keys, real handshakes. */
import { isAcceptableKey, memberIdOf } from '#protocols/shared/contract/keys.ts';
import type { KeyCheck } from '#runtime/host/crypto/key-check.ts';
import type { HelloSigner, HelloVerifier } from '#runtime/mesh/hello.ts';
import { ed25519 } from '@noble/curves/ed25519.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ChannelSource } from '#runtime/mesh/channel.ts';

import { Mesh, type MeshOptions } from '#runtime/mesh/mesh.ts';
import type { LinkStatus, FrameSection } from '#runtime/mesh/transport.ts';
import { PlainClock } from '#runtime/platform/clock.ts';

export interface TestKeys extends HelloSigner {
  readonly id: MemberId;
}

export function newTestKeys(): TestKeys {
  const secretKey = ed25519.utils.randomSecretKey();
  const publicKey = ed25519.getPublicKey(secretKey);
  return {
    id: memberIdOf(publicKey),
    publicKey,
    sign: (message) => Promise.resolve(ed25519.sign(message, secretKey)),
  };
}

/** This many members, sorted by id: the first one dials. */
export function newSortedTestKeys(count: number): TestKeys[] {
  return Array.from({ length: count }, newTestKeys).sort((a, b) => (a.id < b.id ? -1 : 1));
}

export const verifyEd25519: HelloVerifier = (publicKey, message, signature) =>
  Promise.resolve(ed25519.verify(signature, message, publicKey));

export const checkKey: KeyCheck = (publicKey) => Promise.resolve(isAcceptableKey(publicKey));

export interface ReceivedSection {
  readonly from: MemberId;
  readonly section: FrameSection;
}

/** A mesh that notes everything it receives. */
export class TestMember {
  readonly mesh: Mesh;
  readonly received: ReceivedSection[] = [];
  readonly statuses: LinkStatus[] = [];
  readonly keys: TestKeys;

  constructor(keys: TestKeys, source: ChannelSource, options: Partial<MeshOptions> = {}) {
    this.keys = keys;
    const { clock = new PlainClock() } = options;
    this.mesh = new Mesh({
      source,
      room: 'ABCDEF',
      signer: keys,
      verify: verifyEd25519,
      isAcceptableKey: checkKey,
      incarnation: 1,
      clock,
      timeoutClock: clock,
      random: Math.random,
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
export function patternBytes(size: number, seed: number): Uint8Array {
  const bytes = new Uint8Array(size);
  for (let i = 0; i < size; i++) bytes[i] = (i * 31 + (i >>> 8) * 7 + seed) & 0xff;
  return bytes;
}

export const sectionOfKind = (kind: FrameSection['kind'], bytes: Uint8Array): FrameSection => ({
  kind,
  bytes,
});
