/** The server's clocks, randomness and signature checks. The room simulation has its own clocks and randomness. */
import { createPublicKey, randomInt, verify } from 'node:crypto';
import type { SignedTextVerifier } from './rules/key-proof.ts';

export interface ServerPlatform {
  /** Reads a monotonic clock, in ms, so that a change of the system time cannot time out all connections. */
  readonly now: () => number;
  /** Reads the wall clock, in ms since 1970. Processes that share a room order their events by it. */
  readonly wallClock: () => number;
  /** Calls `run` once, after `ms`. Returns a function that cancels this. The timer keeps no process alive. */
  readonly after: (ms: number, run: () => void) => () => void;
  /** An unpredictable whole number in [0, `n`). */
  readonly randomBelow: (n: number) => number;
}

export const nodePlatform: ServerPlatform = {
  now: () => performance.now(),
  wallClock: () => Date.now(),
  after(ms, run) {
    const timer = setTimeout(run, ms).unref();
    return () => clearTimeout(timer);
  },
  randomBelow: (n) => randomInt(n),
};

/** Calls `run` every `ms`. Returns a function that stops this. */
export function repeatEvery({ after }: ServerPlatform, ms: number, run: () => void): () => void {
  const tick = (): void => {
    cancel = after(ms, tick);
    run();
  };
  let cancel = after(ms, tick);
  return () => cancel();
}

export const verifyNatively: SignedTextVerifier = ({ publicKey, text, signature }) => {
  const x = Buffer.from(publicKey, 'hex').toString('base64url');
  const key = createPublicKey({ format: 'jwk', key: { kty: 'OKP', crv: 'Ed25519', x } });
  return verify(null, Buffer.from(text), key, Buffer.from(signature, 'hex'));
};
