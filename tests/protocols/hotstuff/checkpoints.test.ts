/** Checkpoints, pruning, and the state that a replica far behind fetches. Replica 3 of four, K = 4. */
import { describe, expect, test } from 'vitest';
import type { Json } from '#protocols/shared/contract/replica.ts';
import type { Block, Certificate, HotStuffMessage } from '#protocols/hotstuff/messages.ts';
import type { HotStuffEffect } from '#protocols/hotstuff/state.ts';
import { put, r } from '../fixtures/ids.ts';
import { signedRequest } from '../pbft/statements.ts';
import {
  HotStuffTestBench,
  noteEffectsOf,
  noteReasonsOf,
  sentOfType,
  sentVotesOf,
} from './test-bench.ts';
import { blockOf, certificate } from './statements.ts';
import { isFullSize } from '../../setup/suite-size.ts';

const every = 4;
const newBench = (self = r(3), disk: ReadonlyMap<string, Json> = new Map()): HotStuffTestBench =>
  new HotStuffTestBench({ self, disk, options: { checkpointEvery: every } });

/** A replica that accepted `count` blocks, each with a large value and the latest checkpoint, and these blocks. */
function grown(count: number, self = r(2)): { giver: HotStuffTestBench; blocks: Block[] } {
  const giver = newBench(self);
  const blocks: Block[] = [];
  for (let view = 1; view <= count; view++) {
    const [height, digest] = [...giver.state.checkpointDigests].at(-1) ?? [];
    const checkpoint = height && digest ? { height, digest } : null;
    const batch = [signedRequest(view, put(`k${view % 3}`, `${view} `.repeat(2_000)))];
    const block = blockOf(view, blocks.at(-1) ?? null, { checkpoint, batch });
    blocks.push(block);
    giver.propose(block);
  }
  return { giver, blocks };
}

const blocksOn = ({ disk }: HotStuffTestBench): number =>
  [...disk.keys()].filter((key) => key.startsWith('block/')).length;

describe('[C15] a checkpoint', () => {
  test('named by a block gets votes only from replicas that have the same one', () => {
    const { giver, blocks } = grown(7);
    const named = { height: 4, digest: 'e'.repeat(64) };
    const liar = blockOf(8, blocks.at(-1) as Block, { checkpoint: named });
    const effects = giver.propose(liar);
    expect(noteReasonsOf(effects)).toContain('other-state');
    expect(sentVotesOf(effects)).toEqual([]);
  });

  test.each<[string, (digest: string) => Block['checkpoint']]>([
    ['one that it has not', (digest) => ({ height: 8, digest })],
    ['one between two', (digest) => ({ height: 5, digest })],
  ])('is not vouched for when it is %s', (_name, named) => {
    const { giver, blocks } = grown(7);
    const digest = giver.state.checkpointDigests.get(4) ?? '';
    const block = blockOf(8, blocks.at(-1) as Block, { checkpoint: named(digest) });
    expect(sentVotesOf(giver.propose(block))).toEqual([]);
  });

  test('is named by a leader that has it, and is stable once that block is certified', () => {
    const { giver, blocks } = grown(7, r(0));
    giver.step({ type: 'request', requests: [signedRequest(99, put('x', 'y'))] });
    const seven = certificate(blocks.at(-1) as Block);
    const sync = { highQC: seven, decided: null, highTC: null };
    const [proposal] = sentOfType(giver.receive({ type: 'SYNC', sync, asks: false }), 'PROPOSAL');
    expect(proposal?.block.checkpoint).toEqual({
      height: 4,
      digest: giver.state.checkpointDigests.get(4),
    });
    expect(giver.state.stableCheckpoint).toBeNull();
    const eight = certificate(proposal?.block as Block);
    giver.receive({ type: 'SYNC', sync: { ...sync, highQC: eight }, asks: false });
    expect(giver.state.stableCheckpoint).toMatchObject({ height: 4, certificate: eight });
  });

  test('of a quorum that differs from its own proves more than f liars: it stops signing', () => {
    const { giver, blocks } = grown(7);
    const named = { height: 4, digest: 'e'.repeat(64) };
    const liar = blockOf(8, blocks.at(-1) as Block, { checkpoint: named });
    giver.propose(liar, blockOf(9, liar));
    expect(giver.state.stopped).toContain('height 4');
  });
});

describe('[C14] pruning', () => {
  if (isFullSize) {
    test('[K11] keeps a long chain in bounded memory and on a bounded disk', () => {
      const { giver } = grown(201);
      const { nodes, root, stableCheckpoint, lastCommitted, snapshots, checkpointDigests } =
        giver.state;
      expect(stableCheckpoint?.height).toBe(196);
      expect(root.height).toBe(196 - every);
      expect(nodes.size).toBe(201 - root.height + 1);
      expect(lastCommitted.height).toBe(198);
      expect(blocksOn(giver)).toBe(201 - 196);
      expect(snapshots.size).toBeLessThanOrEqual(1);
      expect(checkpointDigests.size).toBe(8);
      expect([...giver.disk.keys()].filter((key) => key.startsWith('stable/'))).toHaveLength(
        stableCheckpoint?.snapshot.chunks.length ?? 0,
      );
    });
  }

  test('[CS19] a restart continues from the checkpoint, with the same lock, commit and state', () => {
    const { giver, blocks } = grown(30);
    const again = newBench(r(2), giver.disk);
    const { lastCommitted, executedCount, lock, highQC, view } = giver.state;
    expect(again.state).toMatchObject({ executedCount, lock, highQC, view });
    expect(again.state.lastCommitted.digest).toBe(lastCommitted.digest);
    expect(again.service.digest()).toBe(giver.service.digest());
    const last = blocks.at(-1) as Block;
    const checkpoint = { height: 24, digest: giver.state.checkpointDigests.get(24) ?? '' };
    expect(sentVotesOf(again.propose(blockOf(31, last, { checkpoint })))).toEqual([[31, r(0)]]);
  });

  test('deletes branches that stand on no kept block', () => {
    const { giver, blocks } = grown(9);
    const stray = blockOf(10, blocks[6] as Block);
    giver.receive({
      type: 'SYNC',
      sync: { highQC: certificate(stray), decided: null, highTC: null },
      asks: false,
    });
    expect(giver.state.blockFetch).not.toBeNull();
    giver.receive({ type: 'BLOCKS', blocks: [stray], lastQC: null });
    expect([...giver.state.nodes.values()].some(({ view }) => view === 10)).toBe(true);
    let last = blocks[8] as Block;
    for (let view = 11; view < 40; view++) {
      const [height = 0, digest = ''] = [...giver.state.checkpointDigests].at(-1) ?? [];
      last = blockOf(view, last, { checkpoint: { height, digest } });
      const proof = { highQC: certificate(last), decided: null, highTC: null };
      giver.receive({ type: 'SYNC', sync: proof, asks: false });
      giver.receive({ type: 'BLOCKS', blocks: [last], lastQC: null });
    }
    expect([...giver.state.nodes.values()].some(({ view }) => view === 10)).toBe(false);
  });

  test('a state on the disk that no quorum vouched for is refused, until it loads', () => {
    const { giver } = grown(30);
    const key = [...giver.disk.keys()].find((name) => name.startsWith('stable/')) ?? '';
    const disk = new Map(giver.disk);
    disk.set(key, `${String(disk.get(key))} `);
    const refusing = newBench(r(2), disk);
    expect(refusing.state.stopped).toContain('stable');
    expect(newBench(r(2), refusing.disk).state.stopped).toContain('stable');
    const readable = new Map([...refusing.disk, ...giver.disk]);
    expect([readable.has('stopped'), newBench(r(2), readable).state.stopped]).toEqual([true, null]);
  });
});

/** Answers the requests of `bench` until it asks no more or `last` was sent. All others have what `giver` has. */
function served(
  bench: HotStuffTestBench,
  giver: HotStuffTestBench,
  effects: readonly HotStuffEffect[],
  last?: HotStuffMessage['type'],
): HotStuffMessage['type'][] {
  const said: HotStuffMessage['type'][] = [];
  const queue = [...effects];
  for (let effect = queue.shift(); effect; effect = queue.shift()) {
    const [asked] = effect.type === 'send' ? effect.to : [];
    if (effect.type !== 'send' || asked === undefined || asked === r(3)) continue;
    for (const answer of giver.receive(effect.message, r(3))) {
      if (answer.type !== 'send' || !answer.to.includes(r(3))) continue;
      said.push(answer.message.type);
      queue.push(...bench.receive(answer.message, asked));
      if (answer.message.type === last) return said;
    }
  }
  return said;
}

describe('[C15] a state for a replica that is far behind', () => {
  const { giver, blocks } = grown(40);
  const last = blocks.at(-1) as Block;
  const stable = giver.state.stableCheckpoint as NonNullable<typeof giver.state.stableCheckpoint>;

  /** A replica that hears of the last block, and asks for those below. */
  function behind(): { bench: HotStuffTestBench; asks: readonly HotStuffEffect[] } {
    const bench = newBench();
    giver.timeout('answers');
    return { bench, asks: bench.propose(last) };
  }

  const proof: HotStuffMessage = {
    type: 'STABLE',
    block: stable.block,
    certificate: stable.certificate,
  };

  /** A replica that knows the proof, and maybe the list of pieces. */
  function promised(listed: boolean): HotStuffTestBench {
    const { bench } = behind();
    bench.receive(proof, bench.state.fetchPeer);
    const { height, snapshot } = stable;
    if (listed) bench.receive({ type: 'STATE', height, pieces: snapshot.chunkDigests }, r(0));
    return bench;
  }

  test('comes in pieces, is installed at once, and the blocks above it follow', () => {
    const { bench, asks } = behind();
    const said = served(bench, giver, asks);
    expect(said.slice(0, 2)).toEqual(['STABLE', 'STATE']);
    expect(said.filter((type) => type === 'DATA').length).toBe(stable.snapshot.chunks.length);
    expect(stable.snapshot.chunks.length).toBeGreaterThan(8);
    expect(said.at(-1)).toBe('BLOCKS');
    expect(bench.state.lastCommitted.digest).toBe(giver.state.lastCommitted.digest);
    expect(bench.service.digest()).toBe(giver.service.digest());
    expect(bench.state.executedCount).toBe(giver.state.executedCount);
    expect(blocksOn(bench)).toBe(blocksOn(giver));
    const again = newBench(r(3), bench.disk);
    expect(again.service.digest()).toBe(giver.service.digest());
  });

  test('deletes no block above it for which the replica has voted, also not from its disk', () => {
    const bench = newBench();
    const voted = blocks[stable.height + 1] as Block;
    expect(sentVotesOf(bench.propose(...blocks.slice(0, voted.height))).at(-1)?.[0]).toBe(
      voted.view,
    );
    // A liar shows a certificate for a block that is missing here, and answers the FETCH with a state.
    bench.propose(last);
    giver.timeout('answers');
    const asks = bench.receive(proof, bench.state.fetchPeer);
    served(bench, giver, asks, 'STATE');
    for (const [piece, data] of stable.snapshot.chunks.entries())
      bench.receive({ type: 'DATA', height: stable.height, piece, data }, r(0));
    expect(bench.state.root.height).toBe(stable.height);

    const block = certificate(voted).block;
    const fetch = {
      type: 'FETCH',
      block,
      above: voted.height - 1,
      size: 1,
      takesState: false,
    } as const;
    for (const holder of [bench, newBench(r(3), bench.disk)])
      expect(sentOfType(holder.receive(fetch), 'BLOCKS')).toMatchObject([{ blocks: [voted] }]);
  });

  test('that was half installed before a crash is fetched again, and nothing is lost', () => {
    const { bench, asks } = behind();
    served(bench, giver, asks, 'DATA');
    giver.timeout('answers');
    expect(bench.state.blockFetch?.downloads.sources.get(r(0))?.deliveredCount).toBe(1);
    const again = newBench(r(3), bench.disk);
    expect(again.state).toMatchObject({ executedCount: 0, stableCheckpoint: null });
    served(again, giver, [...again.startEffects, ...again.propose(last)]);
    expect(again.service.digest()).toBe(giver.service.digest());
  });

  test.each<[string, Block, Certificate]>([
    ['a certificate of too few', stable.block, { ...stable.certificate, votes: [] }],
    ['a certificate of another block', stable.block, certificate(last)],
    [
      'another state under the same certificate',
      { ...stable.block, checkpoint: { height: 36, digest: 'e'.repeat(64) } },
      stable.certificate,
    ],
  ])('is not asked for on %s', (_name, block, shown) => {
    const { bench } = behind();
    const effects = bench.receive(
      { type: 'STABLE', block, certificate: shown },
      bench.state.fetchPeer,
    );
    expect(noteEffectsOf(effects)).toContainEqual(
      expect.objectContaining({ note: 'stateRefused' }),
    );
    expect(sentOfType(effects, 'FETCH-STATE')).toEqual([]);
  });

  test('is not requested if no block is missing, or if the state is older', () => {
    const bench = newBench();
    expect(bench.receive(proof)).toEqual([]);
    const ahead = grown(45).giver;
    ahead.receive({
      type: 'SYNC',
      sync: { highQC: certificate(blockOf(60, last)), decided: null, highTC: null },
      asks: false,
    });
    expect(ahead.state.blockFetch).not.toBeNull();
    expect(ahead.receive(proof, ahead.state.fetchPeer)).toEqual([]);
  });

  test('with a false list is refused, and another replica is asked after a timeout', () => {
    const bench = promised(false);
    const effects = bench.receive({ type: 'STATE', height: stable.height, pieces: [] }, r(0));
    expect(noteEffectsOf(effects)).toContainEqual(
      expect.objectContaining({ note: 'stateRefused' }),
    );
    expect(sentOfType(effects, 'FETCH-STATE')).toEqual([]);
    const [asked] = sentOfType(bench.timeout('fetch'), 'FETCH');
    expect(asked?.to).toEqual([r(1)]);
  });

  test('with a false piece is refused, and the others are asked for the rest', () => {
    const bench = promised(true);
    const { height } = stable;
    const effects = bench.receive({ type: 'DATA', height, piece: 0, data: 'nothing' }, r(0));
    expect(noteEffectsOf(effects)).toEqual([{ note: 'stateRefused', height, from: r(0) }]);
    const asked = [1, 2].flatMap(() => sentOfType(bench.timeout('fetch'), 'FETCH-STATE'));
    expect(asked.flatMap(({ to }) => to)).toEqual([r(1), r(2)]);
    expect(bench.state.executedCount).toBe(0);
  });

  test('is requested again from all if nothing comes', () => {
    const bench = promised(true);
    const asked = [1, 2].flatMap(() => sentOfType(bench.timeout('fetch'), 'FETCH-STATE'));
    expect(new Set(asked.flatMap(({ to }) => to)).size).toBe(3);
  });

  test('gives way to a later one if the others have only that', () => {
    const bench = promised(true);
    const later = grown(60).giver;
    const asks = [1, 2].flatMap(() => bench.timeout('fetch'));
    served(bench, later, asks);
    expect(bench.state.stableCheckpoint?.height).toBeGreaterThanOrEqual(52);
  });
});
