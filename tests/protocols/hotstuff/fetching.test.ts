/** The checks on questions for blocks and states, and on their answers (C13, C15). Replica 3 of four. */
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Block, HotStuffMessage } from '#protocols/hotstuff/messages.ts';
import type { StableCheckpoint } from '#protocols/hotstuff/state.ts';
import { anySize } from '../fixtures/answer-sizes.ts';
import { diskKeysOf, noteLines, sendLines, timerLines } from '../fixtures/format-effects.ts';
import { put, r } from '../fixtures/ids.ts';
import { batch, signedRequest } from '../pbft/statements.ts';
import { HotStuffTestBench, sentOfType, sentVotesOf } from './test-bench.ts';
import {
  basicBench,
  phaseCertificate,
  block5,
  block4,
  growChain,
  benchWithBlocks,
  benchMissingBlock,
  frequentCheckpoints,
  block1,
  syncMessage,
  block3,
  block2,
} from './fixtures.ts';
import { blockOf, certificate, chain, digestOf } from './statements.ts';
import { isFullSize } from '../../setup/suite-size.ts';

const answering = (blocks: Block[], lastQC = null as Block | null): HotStuffMessage => ({
  type: 'BLOCKS',
  blocks,
  lastQC: lastQC && certificate(lastQC),
});

describe('[C13] a replica that lacks a certified block', () => {
  test('asks one signer, once, and cancels its timer when the block is here', () => {
    const bench = new HotStuffTestBench();
    const effects = bench.receive(syncMessage({ highQC: certificate(block1, [1, 2, 3]) }));
    expect(sentOfType(effects, 'FETCH')).toEqual([
      {
        type: 'FETCH',
        to: [r(1)],
        block: digestOf(block1),
        above: 0,
        size: 20_000,
        takesState: true,
      },
    ]);
    expect(noteLines(effects)).toContain('blocksFetched from=1 height=0');
    expect([timerLines('fetch', effects), timerLines('view', effects)]).toEqual([
      ['150'],
      ['300 to 600'],
    ]);
    expect(sendLines(bench.receive(syncMessage({ highQC: certificate(block1) })))).toEqual([]);
    expect(timerLines('fetch', bench.receive(answering([block1])))).toEqual(['cancelled']);
    expect(bench.timeout('fetch')).toEqual([]);
  });

  test('asks the signers in turn, from ever lower heights, and waits longer after f + 1 of them', () => {
    const blocks = chain(1, 3, 5, 7, 9, 11, 13);
    const bench = benchMissingBlock(blocks[6] as Block);
    bench.receive(answering(blocks.slice(0, 5), blocks[4]));
    const effects = [1, 2, 3, 4, 5].flatMap(() => bench.timeout('fetch'));
    expect(sentOfType(effects, 'FETCH').map(({ to, above }) => [to[0], above])).toEqual([
      [r(1), 5],
      [r(2), 4],
      [r(0), 2],
      [r(1), 0],
      [r(2), 0],
    ]);
    expect(timerLines('fetch', effects)).toEqual(['150', '300', '300', '600', '600']);
  });

  test('asks the same replica for the rest after a part, but not after a late copy of it', () => {
    const bench = benchMissingBlock(block4);
    const part = answering([block1, block2], block2);
    expect(sentOfType(bench.receive(part), 'FETCH')).toMatchObject([{ to: [r(0)], above: 2 }]);
    expect(bench.receive(part)).toEqual([]);
  });

  test('[K23] asks the next signer at the timeout, although single blocks have come', () => {
    const bench = benchMissingBlock(block4);
    expect(timerLines('fetch', bench.receive(answering([block1], block1)))).toEqual([]);
    expect(sentOfType(bench.timeout('fetch'), 'FETCH')).toMatchObject([{ to: [r(1)], above: 1 }]);
  });

  test('[K23] lets a signer that has filled a message finish its open question, and no more', () => {
    const full = limits.blocksPerMessageMax;
    const blocks = chain(...Array.from({ length: 2 * full + 1 }, (_, i) => i + 1));
    const part = (first: number) =>
      answering(blocks.slice(first, first + full), blocks[first + full - 1]);
    const bench = benchMissingBlock(blocks.at(-1) as Block);
    bench.receive(part(0));
    expect(sentOfType(bench.timeout('fetch'), 'FETCH')).toEqual([]);
    expect(sentOfType(bench.receive(part(full)), 'FETCH')).toMatchObject([{ to: [r(1)] }]);
  });

  test('[K23] asks from ever lower heights, although a liar repeats blocks that are here', () => {
    const blocks = chain(1, 3, 5, 7, 9, 11, 13);
    const bench = benchMissingBlock(blocks[6] as Block);
    const heights = [1, 2, 3, 4].flatMap(() => {
      bench.receive(answering(blocks.slice(0, 5), blocks[4]));
      return sentOfType(bench.timeout('fetch'), 'FETCH').map(({ above }) => above);
    });
    expect(heights).toEqual([5, 4, 2, 0]);
  });

  test('[K24] asks the next signer at once if its probe returns before the answer', () => {
    const bench = benchMissingBlock(block4);
    expect(sendLines(bench.timeout('probe'))).toEqual(['PROBE to 0']);
    expect(sendLines(bench.receive({ type: 'PROBE', tag: 1, isReply: true }, r(0)))).toEqual([
      'FETCH to 1',
    ]);
  });

  test('[K24] keeps the blocks of a late answer, and skips them after the open question', () => {
    const bench = benchMissingBlock(block5);
    bench.receive(answering([block1], block1));
    expect(sendLines(bench.receive(answering([block1, block2, block3], block3)))).toEqual([]);
    expect(sentOfType(bench.receive(answering([block2], block2)), 'FETCH')).toMatchObject([
      { above: 3 },
    ]);
  });

  test('[K13] asks the next signer after a sleep', () => {
    expect(sendLines(benchMissingBlock(block1).step({ type: 'wake', elapsedTicks: 1 }))).toContain(
      'FETCH to 1',
    );
  });

  const onUnproven = { ...block2, justify: certificate(block1, [0, 1]) };
  const tooHigh = { ...block2, height: 3 };
  const tooEarly = { ...block2, view: 1 };

  test.each<[string, Block, HotStuffMessage]>([
    ['a parent that is missing', block3, answering([block3])],
    ['a parent without a certificate', onUnproven, answering([onUnproven])],
    ['a false height', tooHigh, answering([tooHigh])],
    ['the view of its parent', block3, answering([tooEarly], tooEarly)],
    ['no certificate for a block that was not asked for', block3, answering([block2])],
    ['the certificate of another block', block3, answering([block2], block1)],
  ])('refuses an answer with %s', (_what, wanted, message) => {
    const bench = benchMissingBlock(wanted, benchWithBlocks(block1));
    expect(noteLines(bench.receive(message))).toEqual(['blocksRefused from=2']);
    expect(bench.state.nodes.size).toBe(2);
  });

  test('[C12] keeps the first proposal of the leader until its parent is here, and no other', () => {
    const bench = new HotStuffTestBench({ self: r(0) });
    const rival = { ...block2, batch: batch(1) };
    bench.propose({ ...block2, proposer: r(1) }, block2, rival);
    const [given] = sentOfType(bench.receive(answering([block1])), 'VOTE');
    expect([given?.statement.body.block, bench.state.suspendedProposal]).toEqual([
      digestOf(block2),
      null,
    ]);
  });

  test('[C12] [C28] keeps the proposal of any replica where the missing block decides who leads', () => {
    const bench = new HotStuffTestBench({ options: { rotation: { type: 'reputation' } } });
    expect(noteLines(bench.propose({ ...block2, proposer: r(1) }))).toContain(
      'viewEntered by=certificate leader=null view=2',
    );
    expect(bench.state.suspendedProposal?.block.proposer).toBe(r(1));
  });

  test('[C12] keeps no proposal of a view that has ended', () => {
    const bench = benchWithBlocks(block2);
    expect(benchMissingBlock(block2, bench).state.suspendedProposal).toBeNull();
    bench.propose(block2);
    expect([bench.state.suspendedProposal, sentVotesOf(bench.propose(block1))]).toEqual([null, []]);
  });

  test('[H4] does not propose before the block of a decision is here', () => {
    const bench = basicBench({ self: r(2) });
    bench.request(1);
    const info = {
      highQC: blockOf(1, null).justify,
      decided: phaseCertificate('commit', block1),
      highTC: null,
    };
    const effects = [0, 1].flatMap((i) =>
      bench.receive({ type: 'NEW-VIEW', view: 2, sync: info }, r(i)),
    );
    expect(sentOfType(effects, 'PROPOSAL')).toEqual([]);
  });
});

describe('[C13] a question for blocks', () => {
  const asked = (bench: HotStuffTestBench, block: Block, above: number) =>
    sentOfType(
      bench.receive(
        { type: 'FETCH', block: digestOf(block), above, size: anySize, takesState: false },
        r(0),
      ),
      'BLOCKS',
    );

  test('brings those above the height, lowest first; [K11] each once in a period', () => {
    const bench = benchWithBlocks(block1, block2, block3, block4);
    expect(asked(bench, block4, 2)).toEqual([{ to: [r(0)], ...answering([block3, block4]) }]);
    expect(asked(bench, block4, 2)).toEqual([]);
    expect(asked(bench, block4, 0)).toMatchObject([answering([block1, block2], block2)]);
    bench.timeout('answers');
    expect(asked(bench, block4, 3)).toHaveLength(1);
    bench.step({ type: 'wake', elapsedTicks: 1 });
    expect(asked(bench, block4, 3)).toHaveLength(1);
  });

  test('brings nothing for an unknown block, or above its height', () => {
    const bench = benchWithBlocks(block1, block2);
    expect([...asked(bench, block5, 0), ...asked(bench, block2, 2)]).toEqual([]);
  });

  test('[K7] brings no more blocks than a message may have', () => {
    const blocks = chain(
      ...Array.from({ length: limits.blocksPerMessageMax + 1 }, (_, i) => i + 1),
    );
    const [answer] = asked(benchWithBlocks(...blocks), blocks.at(-1) as Block, 0);
    expect([answer?.blocks.length, answer?.lastQC?.view]).toEqual([64, 64]);
  });

  test('[K11] brings a limited number of bytes in a period, however it varies', () => {
    const bench = new HotStuffTestBench();
    const last = growChain(bench, 130, 16_000).at(-1) as Block;
    const counts = Array.from(
      { length: 13 },
      (_, i) => asked(bench, last, 10 * i)[0]?.blocks.length ?? 0,
    );
    expect(counts).toEqual([10, 10, 10, 10, 10, 10, 10, 10, 10, 0, 0, 0, 0]);
  });
});

describe('[C15] a state', () => {
  function giverAt(view: number) {
    const bench = new HotStuffTestBench({ self: r(0), ...frequentCheckpoints });
    const blocks = growChain(bench, view, limits.chunkCharactersMax);
    return { bench, blocks, stable: bench.state.stableCheckpoint as StableCheckpoint };
  }
  const offerOf = ({ block, certificate: proof }: StableCheckpoint): HotStuffMessage => ({
    type: 'STABLE',
    block,
    certificate: proof,
  });
  const { bench: giver, blocks, stable } = giverAt(17);
  const later = giverAt(21).stable;
  const { height, snapshot } = stable;
  const list = { type: 'STATE', height, pieces: snapshot.chunkDigests } as const;
  const piece = (i: number) =>
    ({ type: 'DATA', height, piece: i, data: snapshot.chunks[i] ?? '' }) as const;
  const behind = (): HotStuffTestBench =>
    benchMissingBlock(blocks.at(-1) as Block, new HotStuffTestBench(frequentCheckpoints));

  function after(...messages: HotStuffMessage[]): HotStuffTestBench {
    const bench = behind();
    for (const message of messages) bench.receive(message, r(0));
    return bench;
  }

  test('that is offered is asked for: first its list, then different pieces of all others', () => {
    const bench = behind();
    expect(sentOfType(bench.receive(offerOf(stable), r(1)), 'FETCH-STATE')).toMatchObject([
      { to: [r(1)], height, pieces: [] },
    ]);
    const effects = bench.receive(list, r(1));
    expect(noteLines(effects)).toEqual(['stateFetched from=1 height=12']);
    expect(sentOfType(effects, 'FETCH-STATE')).toMatchObject([
      { to: [r(1)], height, pieces: [0, 1] },
      { to: [r(0)], height, pieces: [2, 3] },
      { to: [r(2)], height, pieces: [4, 5] },
    ]);
  });

  test('is installed with its last piece: service, chain, pool and disk at once', () => {
    const bench = behind();
    bench.request(3, 50);
    bench.receive(answering(blocks.slice(0, 1), blocks[0]));
    for (const message of [offerOf(stable), list]) bench.receive(message, r(0));
    const effects = snapshot.chunks.flatMap((_, i) => bench.receive(piece(i), r(i === 0 ? 1 : 2)));
    expect(noteLines(effects)).toEqual([
      'stateInstalled from=2 height=12',
      'blocksFetched from=2 height=12',
    ]);
    expect(effects).toContainEqual({ type: 'restore', index: 12 });
    expect(bench.state).toMatchObject({
      executedCount: 12,
      stableCheckpoint: stable,
      lastCommitted: { digest: digestOf(blocks[11] as Block) },
    });
    expect([
      bench.state.nodes.size,
      bench.state.requests.size,
      [...bench.state.checkpointDigests],
    ]).toEqual([1, 1, [[12, stable.digest]]]);
    expect(diskKeysOf(bench.disk).filter((key) => key.startsWith('block'))).toEqual([]);
  });

  test.each<[string, HotStuffMessage[], HotStuffMessage, number]>([
    ['an offer of a replica that is no voter', [], offerOf(stable), 9],
    [
      'an offer without a checkpoint',
      [],
      { type: 'STABLE', block: block1, certificate: certificate(block1) },
      0,
    ],
    ['the same offer again', [offerOf(stable)], offerOf(stable), 0],
    ['a second offer before the timeout', [offerOf(stable)], offerOf(later), 0],
    ['the offer of a state that it is asked for', [offerOf(stable), list], offerOf(stable), 1],
    ['the list of a state that another offered', [offerOf(stable)], list, 1],
    ['a list that nobody offered', [], list, 0],
    ['the list of another height', [offerOf(stable)], { ...list, height: 16 }, 0],
    ['a second list', [offerOf(stable), list], list, 0],
    ['a piece that nobody offered', [], piece(0), 0],
    ['a piece before the list', [offerOf(stable)], piece(0), 0],
    ['a piece of another height', [offerOf(stable), list], { ...piece(0), height: 16 }, 0],
    ['a piece that is here already', [offerOf(stable), list, piece(0)], piece(0), 0],
  ])('ignores %s', (_what, before, message, from) => {
    expect(after(...before).receive(message, r(from))).toEqual([]);
  });

  test('[K23] does not end the turns: a signer that has given no piece is asked for blocks', () => {
    const bench = after(offerOf(stable), list);
    bench.receive(piece(2), r(1));
    const asked = [1, 2].map(() => sentOfType(bench.timeout('fetch'), 'FETCH'));
    expect(asked).toMatchObject([[], [{ to: [r(2)] }]]);
    bench.receive(answering(blocks.slice(0, 1), blocks[0]));
    expect(bench.state.nodes.size).toBe(2);
  });

  test('is waited for longer after f + 1 replicas were asked in vain, so that a slow link gets it too', () => {
    const bench = after(offerOf(stable));
    expect([1, 2, 3, 4].flatMap(() => timerLines('fetch', bench.timeout('fetch')))).toEqual([
      '150',
      '300',
      '300',
      '600',
    ]);
  });

  test('is dropped once no block is missing', () => {
    const bench = after(offerOf(stable));
    const rival = blockOf(30, null);
    benchMissingBlock(rival, bench).propose(rival);
    expect(bench.state.blockFetch).toBeNull();
  });

  test('is offered if the blocks are deleted; [K11] offer, list and pieces come once in a period', () => {
    const questions: HotStuffMessage[] = [
      {
        type: 'FETCH',
        block: digestOf(blocks.at(-1) as Block),
        above: 0,
        size: anySize,
        takesState: false,
      },
      { type: 'FETCH-STATE', height, pieces: [1, 99] },
      { type: 'FETCH-STATE', height, pieces: [] },
    ];
    const effects = [...questions, ...questions].flatMap((question) =>
      giver.receive(question, r(3)),
    );
    expect(effects.flatMap((e) => (e.type === 'send' ? e.message : []))).toEqual([
      offerOf(stable),
      piece(1),
      list,
    ]);
  });

  test('is not offered to a replica that has that height', () => {
    expect(
      giver.receive(
        { type: 'FETCH', block: 'e'.repeat(64), above: height, size: anySize, takesState: false },
        r(1),
      ),
    ).toEqual([]);
  });

  if (isFullSize) {
    test.each<HotStuffMessage>([
      { type: 'FETCH', block: 'e'.repeat(64), above: 0, size: anySize, takesState: false },
      { type: 'FETCH-STATE', height: 4, pieces: [] },
    ])('[C14] that $type has asked for is kept with its blocks for 512 more', (question) => {
      const bench = new HotStuffTestBench({ self: r(0), ...frequentCheckpoints });
      growChain(bench, 9);
      bench.receive(question, r(3));
      growChain(bench, 521);
      expect([bench.state.stableCheckpoint?.height, bench.state.root.height]).toEqual([516, 4]);
      expect(
        sendLines(bench.receive({ type: 'FETCH-STATE', height: 4, pieces: [0] }, r(1))),
      ).toEqual(['DATA to 1']);
      growChain(bench, 525);
      expect([bench.state.offeredCheckpoint, bench.state.root.height]).toEqual([null, 516]);
    });
  }

  test('from the disk reports the end of the epoch if it includes it', () => {
    const bench = new HotStuffTestBench(frequentCheckpoints);
    bench.propose({ ...block1, batch: [signedRequest(100, { op: 'stop', successor: 's' })] });
    growChain(bench, 9);
    const { startEffects } = new HotStuffTestBench({ ...frequentCheckpoints, disk: bench.disk });
    expect(noteLines(startEffects).filter((line) => line.startsWith('epochEnded'))).toEqual([
      `epochEnded digest=${bench.service.digest()} index=1`,
    ]);
  });
});

describe('[C14] a checkpoint', () => {
  test('is reported and stored once, when it becomes stable', () => {
    const bench = new HotStuffTestBench(frequentCheckpoints);
    const last = growChain(bench, 8).at(-1) as Block;
    const effects = bench.receive(syncMessage({ highQC: certificate(last) }));
    expect(noteLines(effects)).toContain('checkpointStable height=4');
    expect([
      bench.state.snapshots.size,
      diskKeysOf(bench.disk).filter((key) => /^(stable|block)/.test(key)),
    ]).toEqual([0, ['block/5', 'block/6', 'block/7', 'block/8', 'stable', 'stable/0']]);
  });

  test('[K11] that no block names is kept as a state twice, and as a digest eight times', () => {
    const bench = new HotStuffTestBench({ options: { checkpointEvery: 1 } });
    bench.propose(...chain(...Array.from({ length: 13 }, (_, i) => i + 1)));
    expect([
      [...bench.state.snapshots.keys()],
      [...bench.state.checkpointDigests.keys()][0],
    ]).toEqual([[9, 10], 3]);
  });

  test('leaves no piece of a larger state on the disk', () => {
    const bench = new HotStuffTestBench(frequentCheckpoints);
    bench.propose({ ...block1, batch: [signedRequest(100, put('k5', 'x'.repeat(16_000)))] });
    growChain(bench, 9);
    const count = () => diskKeysOf(bench.disk).filter((key) => key.startsWith('stable/')).length;
    const before = count();
    bench.disk.set('stable/0000000000000099', '');
    growChain(bench, 13);
    expect([before > 1, count()]).toEqual([
      true,
      bench.state.stableCheckpoint?.snapshot.chunks.length,
    ]);
  });
});
