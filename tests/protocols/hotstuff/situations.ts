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
import { Bench, type Born } from './bench.ts';
import { blockOf, certificate, chain, digestOf, noSync, quorum, vote } from './statements.ts';

/** Empty blocks of the views 1 to 5, each on the one before. */
export const [one, two, three, four, five] = chain(1, 2, 3, 4, 5) as [
  Block,
  Block,
  Block,
  Block,
  Block,
];

export const basic = (born: Born = {}): Bench => new Bench({ rules: basicRules, ...born });

/** A certificate of basic HotStuff. */
export function certified(phase: Phase, block: Block, by = quorum()): Certificate {
  return {
    phase,
    view: block.view,
    block: digestOf(block),
    votes: by.map((i) => vote(i, block, { phase })),
  };
}

export function sync(info: Partial<SyncInfo> = {}, asks = false): HotStuffMessage {
  return { type: 'SYNC', sync: { ...noSync, ...info }, asks };
}

/** It has accepted these blocks. */
export function having(...blocks: Block[]): Bench {
  const bench = new Bench();
  bench.propose(...blocks);
  return bench;
}

/** It knows the certificate of `block`, and has asked replica 0 for it. */
export function lacking(block: Block, bench = new Bench()): Bench {
  bench.receive(sync({ highQC: certificate(block) }));
  return bench;
}

/** K = 4. */
export const often = { options: { checkpointEvery: 4 } } as const;

/** Adds blocks up to view `last`, each with a value of this length and the latest checkpoint. Returns them. */
export function grow(bench: Bench, last: number, characters = 1): Block[] {
  const blocks: Block[] = [];
  let parent = bench.state.newest.at(-1)?.block ?? null;
  for (let view = (parent?.view ?? 0) + 1; view <= last; view++) {
    const [height, digest] = [...bench.state.checkpoints].at(-1) ?? [];
    const checkpoint = height && digest ? { height, digest } : null;
    const batch = [signedRequest(view, put(`k${view}`, 'v'.repeat(characters)))];
    parent = blockOf(view, parent, { checkpoint, batch });
    blocks.push(parent);
    bench.propose(parent);
  }
  return blocks;
}

/** A quorum has certified another state at height 4 than it has, so it has stopped signing. */
export function stopped(bench = new Bench({ self: r(2), ...often })): Bench {
  const last = grow(bench, 7).at(-1) as Block;
  const liar = blockOf(8, last, { checkpoint: { height: 4, digest: 'e'.repeat(64) } });
  bench.propose(liar, blockOf(9, liar));
  return bench;
}
