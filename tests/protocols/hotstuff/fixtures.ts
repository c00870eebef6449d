/** Blocks, certificates and replicas that many tests begin with. By default replica 3 of four. */
import * as basicRules from '#protocols/hotstuff/basic.ts';
import type {
  Block,
  Certificate,
  HotStuffMessage,
  Phase,
  SyncInfo,
} from '#protocols/hotstuff/messages.ts';
import { put, r } from '../fixtures/ids.ts';
import { signedRequest } from '../pbft/statements.ts';
import { HotStuffTestBench, type HotStuffBenchOptions } from './test-bench.ts';
import {
  blockOf,
  certificate,
  chain,
  digestOf,
  genesisSyncInfo,
  quorum,
  vote,
} from './statements.ts';

/** Empty blocks of the views 1 to 5, each on the one before. */
export const [block1, block2, block3, block4, block5] = chain(1, 2, 3, 4, 5) as [
  Block,
  Block,
  Block,
  Block,
  Block,
];

export const basicBench = (setup: HotStuffBenchOptions = {}): HotStuffTestBench =>
  new HotStuffTestBench({ rules: basicRules, ...setup });

/** A certificate of basic HotStuff. */
export function phaseCertificate(phase: Phase, block: Block, by = quorum()): Certificate {
  return {
    phase,
    view: block.view,
    block: digestOf(block),
    votes: by.map((i) => vote(i, block, { phase })),
  };
}

export function syncMessage(info: Partial<SyncInfo> = {}, asks = false): HotStuffMessage {
  return { type: 'SYNC', sync: { ...genesisSyncInfo, ...info }, asks };
}

/** It has accepted these blocks. */
export function benchWithBlocks(...blocks: Block[]): HotStuffTestBench {
  const bench = new HotStuffTestBench();
  bench.propose(...blocks);
  return bench;
}

/** It knows the certificate of `block`, and has asked replica 0 for it. */
export function benchMissingBlock(
  block: Block,
  bench = new HotStuffTestBench(),
): HotStuffTestBench {
  bench.receive(syncMessage({ highQC: certificate(block) }));
  return bench;
}

/** K = 4. */
export const frequentCheckpoints = { options: { checkpointEvery: 4 } } as const;

/** Adds blocks up to view `last`, each with a value of this length and the latest checkpoint. Returns them. */
export function growChain(bench: HotStuffTestBench, last: number, characters = 1): Block[] {
  const blocks: Block[] = [];
  let parent = bench.state.newestBlocks.at(-1)?.block ?? null;
  for (let view = (parent?.view ?? 0) + 1; view <= last; view++) {
    const [height, digest] = [...bench.state.checkpointDigests].at(-1) ?? [];
    const checkpoint = height && digest ? { height, digest } : null;
    const batch = [signedRequest(view, put(`k${view}`, 'v'.repeat(characters)))];
    parent = blockOf(view, parent, { checkpoint, batch });
    blocks.push(parent);
    bench.propose(parent);
  }
  return blocks;
}

/** A quorum has certified another state at height 4 than it has, so it has stopped signing. */
export function stoppedBench(
  bench = new HotStuffTestBench({ self: r(2), ...frequentCheckpoints }),
): HotStuffTestBench {
  const last = growChain(bench, 7).at(-1) as Block;
  const liar = blockOf(8, last, { checkpoint: { height: 4, digest: 'e'.repeat(64) } });
  bench.propose(liar, blockOf(9, liar));
  return bench;
}
