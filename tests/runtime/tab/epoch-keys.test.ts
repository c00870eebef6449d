/** All workers sign and verify with the data of the genesis. */
import { bytesToHex } from '@noble/hashes/utils.js';
import { expect, test } from 'vitest';
import { clientId } from '#protocols/shared/contract/ids.ts';
import { signingDomainOf, signerForEpoch, verifierForEpoch } from '#runtime/tab/epoch-keys.ts';
import { genesisDigest, epochSettingOf, type Genesis } from '#runtime/membership/genesis.ts';
import type { Identity } from '#runtime/room/seats/identity.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { replicaIdOfNumber } from '#runtime/simulator/machine.ts';
import { identityOf } from '../../setup/identities.ts';

const [ana, ben, zoe] = [1, 2, 3].map((seed) => identityOf(new Uint8Array(32).fill(seed))) as [
  Identity,
  Identity,
  Identity,
];
const genesis: Genesis = {
  version: 1,
  room: 'ABC234',
  epoch: 3,
  protocol: 'raft',
  protocolVersion: 1,
  profile: 'fast',
  roster: [ana, ben].map(({ id, publicKey }) => ({
    id,
    publicKey: bytesToHex(publicKey),
    name: 'x',
  })),
  founder: replicaIdOfNumber(0),
  members: [],
  carried: null,
  bug: null,
  switches: [],
  createdAt: 0,
};
const vote = { kind: 'VOTE', term: 4 };

test('[K8] the domain has the full genesis digest, the epoch, the protocol and its version', () => {
  const domain = signingDomainOf(epochSettingOf(genesis));
  expect(domain).toMatchObject({
    protocol: 'raft',
    cluster: genesisDigest(genesis),
    epoch: 3,
  });
  expect(domain.cluster).toMatch(/^[0-9a-f]{64}$/);
});

test('members of one epoch accept each other’s statements, but none of other epochs', async () => {
  const epoch = epochSettingOf(genesis);
  const verifier = await verifierForEpoch(epoch, browserThreadPlatform);
  const signer = await signerForEpoch({ self: ana.id, ...ana, epoch }, browserThreadPlatform);
  expect(await verifier.verify(await signer.sign(vote))).toBe(true);
  const next = epochSettingOf({ ...genesis, epoch: 4 });
  const elsewhere = await signerForEpoch(
    { self: ana.id, ...ana, epoch: next },
    browserThreadPlatform,
  );
  expect(await verifier.verify(await elsewhere.sign(vote))).toBe(false);
  expect(
    await (await verifierForEpoch(next, browserThreadPlatform)).verify(await signer.sign(vote)),
  ).toBe(false);
});

test('somebody outside the roster can send requests, but no statements', async () => {
  const epoch = epochSettingOf(genesis);
  const guest = await signerForEpoch({ self: zoe.id, ...zoe, epoch }, browserThreadPlatform);
  const request = {
    client: clientId(zoe.id, '00000001'),
    seq: 1,
    ackedBelow: 1,
    command: { op: 'get', key: 'k' },
  } as const;
  expect(
    await (
      await verifierForEpoch(epoch, browserThreadPlatform)
    ).verifyRequest(await guest.signRequest(request)),
  ).toBe(true);
  expect(
    await (await verifierForEpoch(epoch, browserThreadPlatform)).verify(await guest.sign(vote)),
  ).toBe(false);
});
