/** One suite for Node and for a browser: the same seed must give the same trace, byte for byte, in both. */
import { expect, test } from 'vitest';
import { runSeed } from '#runtime/simulator/run.ts';
import { TraceDigest } from './trace-digest.ts';
import { raftHarness } from './fixtures.ts';

/** The digest of the whole trace of seed 7. It changes only with the protocol, the host and the swarm. */
const pinned = '1c4a94e987861c4b75278e9371ceca81228bc1446d7211354bed2182f50c92e3';

function traceDigestOfSeed(seed: number): string {
  const digest = new TraceDigest();
  const trace = digest.add.bind(digest);
  runSeed({ harness: raftHarness, trace }, { seed, nodes: 5, mode: 'safety', eventsMax: 5_000 });
  return digest.hex();
}

export function determinismSuite(): void {
  test('the same seed gives the same trace, byte for byte, on every platform', () => {
    expect(traceDigestOfSeed(7)).toBe(pinned);
    expect(traceDigestOfSeed(7)).toBe(pinned);
  });

  test('another seed gives another trace', () => {
    expect(traceDigestOfSeed(8)).not.toBe(pinned);
  });
}
