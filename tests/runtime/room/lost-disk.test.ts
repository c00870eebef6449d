import { expect, test } from 'vitest';
import { createIdentity, createSigner } from '#runtime/room/seats/identity.ts';
import { signDiskLost, whoseDisk } from '#runtime/room/seats/lost-disk.ts';
import { browserThread } from '#runtime/platform/browser-thread.ts';

const cluster = '0123456789abcdef';
const { verify } = browserThread.crypto;

test('others can pass on a lost disk, but not claim it for somebody else or another epoch', async () => {
  const dan = createIdentity(browserThread);
  const eva = createIdentity(browserThread);
  const lost = await signDiskLost(cluster, await createSigner(browserThread, dan));
  expect(await whoseDisk(lost, verify)).toBe(dan.id);
  const { publicKey } = await signDiskLost(cluster, await createSigner(browserThread, eva));
  expect(await whoseDisk({ ...lost, publicKey }, verify)).toBeNull();
  expect(await whoseDisk({ ...lost, cluster: cluster.replace('0', 'f') }, verify)).toBeNull();
});
