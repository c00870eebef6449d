/** How a replica fetches missing blocks, and how it recovers after a crash. Replica 3 of four. */
import { describe, expect, test } from 'vitest';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Block, HotStuffMessage } from '#protocols/hotstuff/messages.ts';
import { anySize } from '../fixtures/answer-sizes.ts';
import { r } from '../fixtures/ids.ts';
import { batch } from '../pbft/statements.ts';
import { HotStuffTestBench, noteEffectsOf, sentOfType, sentVotesOf } from './test-bench.ts';
import { blockOf, certificate, chain, digestOf, proposalOf, timeoutMessage } from './statements.ts';
import { present } from '../../setup/present.ts';

const views = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);

describe('[C13] [CS21] missing blocks', () => {
  const blocks = chain(1, 2, 3, 4, 5);
  const last = blocks.at(-1) as Block;

  function behind(): { bench: HotStuffTestBench; asked: ReturnType<typeof sentOfType<'FETCH'>> } {
    const bench = new HotStuffTestBench();
    return { bench, asked: sentOfType(bench.propose(last), 'FETCH') };
  }

  test('[C12] are requested from a signer, and the proposal waits for them', () => {
    const { bench, asked } = behind();
    expect(asked).toMatchObject([{ block: digestOf(blocks[3] as Block), above: 0 }]);
    expect(bench.state.suspendedProposal?.block.view).toBe(5);
    const effects = bench.receive({ type: 'BLOCKS', blocks: blocks.slice(0, 4), lastQC: null });
    expect(sentVotesOf(effects)).toEqual([[5, r(2)]]);
    expect(bench.state.lastCommitted.height).toBe(2);
    expect(bench.state.blockFetch).toBeNull();
  });

  test.each<[string, Block[]]>([
    ['nothing', []],
    ['another block', [blockOf(4, null)]],
    ['the end without the beginning', blocks.slice(2, 4)],
    ['a beginning that nothing certifies', [blockOf(1, null, { batch: batch(1) })]],
    [
      'a certificate of too few',
      [
        { ...(blocks[0] as Block) },
        { ...(blocks[1] as Block), justify: certificate(blocks[0] as Block, [0, 1]) },
      ],
    ],
    ['another content', blocks.slice(0, 4).map((block) => ({ ...block, batch: batch(1) }))],
  ])(
    'are refused if a liar sends %s, and another replica is asked after a timeout',
    (_name, given) => {
      const { bench, asked } = behind();
      const effects = bench.receive({ type: 'BLOCKS', blocks: given, lastQC: null });
      expect(noteEffectsOf(effects)).toContainEqual({ note: 'blocksRefused', from: r(2) });
      expect(sentOfType(effects, 'FETCH')).toEqual([]);
      const [again] = sentOfType(bench.timeout('fetch'), 'FETCH');
      expect(present(again).to).not.toEqual(present(asked[0]).to);
      expect(bench.state.nodes.size).toBe(1);
    },
  );

  test('are requested from another replica if nothing comes', () => {
    const { bench, asked } = behind();
    const seen = [asked, ...[1, 2].map(() => sentOfType(bench.timeout('fetch'), 'FETCH'))];
    expect(new Set(seen.flatMap((sent) => sent.flatMap(({ to }) => to))).size).toBe(3);
  });

  test('come in parts if there are many', () => {
    const long = chain(...views(limits.blocksPerMessageMax + 10));
    const giver = new HotStuffTestBench({ self: r(2) });
    giver.propose(...long);
    const bench = new HotStuffTestBench();
    let due = sentOfType(bench.propose(long.at(-1) as Block), 'FETCH');
    for (let rounds = 0; due.length > 0 && rounds < 5; rounds++) {
      const { block, above } = due[0] as (typeof due)[number];
      const [given] = sentOfType(
        giver.receive({ type: 'FETCH', block, above, size: anySize, takesState: false }, r(3)),
        'BLOCKS',
      );
      due = sentOfType(bench.receive(given as HotStuffMessage), 'FETCH');
    }
    expect(bench.state.lastCommitted.digest).toBe(giver.state.lastCommitted.digest);
  });

  test('are ignored if nobody asked for them', () => {
    const bench = new HotStuffTestBench();
    expect(bench.receive({ type: 'BLOCKS', blocks, lastQC: null })).toEqual([]);
    expect(bench.state.nodes.size).toBe(1);
  });

  test('a late proposal still delivers its block', () => {
    const { bench } = behind();
    bench.propose(...blocks.slice(0, 3));
    expect(bench.state.nodes.size).toBe(1);
    const four = new HotStuffTestBench();
    four.propose(...blocks.slice(0, 3), last);
    expect(sentVotesOf(four.propose(blocks[3] as Block)).map(([view]) => view)).toEqual([5]);
  });
});

describe('[CS19] a restart', () => {
  const blocks = chain(1, 2, 3, 4);

  test('[CI3] votes in no view twice, and repeats its last vote', () => {
    const bench = new HotStuffTestBench();
    bench.propose(...blocks);
    const again = new HotStuffTestBench({ disk: bench.disk });
    const [said] = sentOfType(again.startEffects, 'VOTE');
    expect(said).toMatchObject({ to: [r(1)], statement: { body: { view: 4 } } });
    expect(again.state).toMatchObject({ view: 4, lastVotedView: 4, lock: bench.state.lock });
    expect(again.state.lastCommitted.digest).toBe(bench.state.lastCommitted.digest);
    expect(again.service.digest()).toBe(bench.service.digest());
    const rival = { ...blockOf(4, blocks[2] as Block), batch: batch(7) };
    expect(sentVotesOf(again.receive(proposalOf(rival), rival.proposer))).toEqual([]);
  });

  test('[C9] gives no vote in the view that it gave up, and repeats its timeout', () => {
    const bench = new HotStuffTestBench();
    bench.step({ type: 'request', requests: batch(1) });
    bench.timeout('view');
    const again = new HotStuffTestBench({ disk: bench.disk });
    expect(sentOfType(again.startEffects, 'TIMEOUT')).toHaveLength(1);
    expect(sentVotesOf(again.propose(blocks[0] as Block))).toEqual([]);
  });

  test('[E1] a leader repeats its block, and makes no other', () => {
    const bench = new HotStuffTestBench({ self: r(1) });
    const [said] = sentOfType(bench.step({ type: 'request', requests: batch(1) }), 'PROPOSAL');
    const disk = new Map(bench.disk);
    disk.delete('safety');
    const again = new HotStuffTestBench({ self: r(1), disk });
    const [repeated, ...others] = sentOfType(again.startEffects, 'PROPOSAL');
    expect(repeated?.statement.body).toEqual(present(said).statement.body);
    expect(others).toEqual([]);
    expect(sentOfType(again.step({ type: 'request', requests: batch(2) }), 'PROPOSAL')).toEqual([]);
  });

  test('stays in a view that timeouts began', () => {
    const bench = new HotStuffTestBench();
    bench.step({ type: 'request', requests: batch(1) });
    bench.timeout('view');
    bench.receive(timeoutMessage(0, 1));
    bench.receive(timeoutMessage(1, 1));
    bench.timeout('view');
    expect(new HotStuffTestBench({ disk: bench.disk }).state.view).toBe(2);
  });

  test('asks the other replicas', () => {
    const bench = new HotStuffTestBench();
    bench.propose(...blocks);
    const again = new HotStuffTestBench({ disk: bench.disk });
    expect(sentOfType(again.startEffects, 'SYNC').map(({ to }) => to)).toEqual([
      [r(0), r(1), r(2)],
    ]);
  });

  test.each<[string, string, Json]>([
    ['half a record', 'safety', { lastVoted: 1 }],
    ['a negative view', 'proposal', { kind: 'PROPOSAL', view: -1, block: 'e'.repeat(64) }],
    ['no block', `block/0000000000000001/${'e'.repeat(64)}`, 'nothing'],
  ])('with %s on its disk signs nothing any more', (_name, key, value) => {
    const bench = new HotStuffTestBench({ disk: new Map([[key, value]]) });
    expect(bench.state.stopped).toContain(key);
    expect(bench.propose(...blocks)).toEqual([]);
  });
});
