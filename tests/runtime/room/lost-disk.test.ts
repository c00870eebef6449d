import { expect, test } from 'vitest';
import { createIdentitySigner } from '#runtime/room/seats/identity.ts';
import { signDiskLost, verifiedDiskOwner } from '#runtime/room/seats/lost-disk.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { createIdentity } from '../../setup/identities.ts';

const cluster = '0123456789abcdef';
const { verify } = browserThreadPlatform.crypto;

test('others can pass on a lost disk, but not claim it for somebody else or another epoch', async () => {
  const dan = createIdentity(browserThreadPlatform);
  const eva = createIdentity(browserThreadPlatform);
  const lost = await signDiskLost(cluster, await createIdentitySigner(browserThreadPlatform, dan));
  expect(await verifiedDiskOwner(lost, verify)).toBe(dan.id);
  const { publicKey } = await signDiskLost(
    cluster,
    await createIdentitySigner(browserThreadPlatform, eva),
  );
  expect(await verifiedDiskOwner({ ...lost, publicKey }, verify)).toBeNull();
  expect(
    await verifiedDiskOwner({ ...lost, cluster: cluster.replace('0', 'f') }, verify),
  ).toBeNull();
});
