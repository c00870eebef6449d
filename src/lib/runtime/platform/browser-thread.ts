/** The platform of any browser thread. Everything except its storage also works in Node. */
import { limits } from '#protocols/shared/contract/limits.ts';
import { browserSubtleCrypto } from '#runtime/host/crypto/ed25519.ts';
import { cryptographyOf } from '#runtime/host/crypto/cryptography.ts';
import { PlainClock } from './clock.ts';
import type { Platform } from './platform.ts';

export const browserThreadPlatform: Platform = {
  clock: new PlainClock(),
  random: () => Math.random(),
  // Unlike the rest of WebCrypto, this needs no secure context.
  randomBytes: (length) => crypto.getRandomValues(new Uint8Array(length)),
  crypto: cryptographyOf(browserSubtleCrypto()),
  commandBytesMax: limits.roomCommandBytesMax,
  indexedDB: () => indexedDB,
  load: (importing) => importing(),
  warn: (text) => console.warn(text),
  reportError: (error) => reportError(error),
};
