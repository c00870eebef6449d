/** The platform of the workers that sign and verify: those of the replica and of the client. */
import { cryptographyOf } from '#runtime/host/crypto/cryptography.ts';
import { browserSubtleCrypto } from '#runtime/host/crypto/ed25519.ts';
import { loadSodium, sodiumOnDemand } from '#runtime/host/crypto/sodium.ts';
import { browserThreadPlatform } from './browser-thread.ts';
import { WorkerClock } from './clock.ts';
import type { Platform } from './platform.ts';

export const signingWorkerPlatform: Platform = {
  ...browserThreadPlatform,
  // Almost every message restarts a timeout, and each change of a browser's timer has a cost.
  clock: new WorkerClock(browserThreadPlatform),
  crypto: cryptographyOf(browserSubtleCrypto(), sodiumOnDemand(loadSodium)),
};
