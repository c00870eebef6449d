/** How a replica of HotStuff keeps others level, stops signing, and returns after a crash. Replica 3 of four. */
import { describe, expect, test } from 'vitest';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { type Block, type HotStuffMessage, type Phase } from '#protocols/hotstuff/messages.ts';
import { noteLines, replyLines, sendLines, timerLines } from '../fixtures/format-effects.ts';
import { r } from '../fixtures/ids.ts';
import { HotStuffTestBench, sentOfType } from './test-bench.ts';
import {
  basicBench,
  phaseCertificate,
  growChain,
  benchWithBlocks,
  benchMissingBlock,
  frequentCheckpoints,
  block1,
  stoppedBench,
  syncMessage,
  block2,
} from './fixtures.ts';
import {
  blockOf,
  certificate,
  proposalOf,
  syncInfoOf,
  timeout,
  timeoutMessage,
  timeouts,
  vote,
} from './statements.ts';

const voting = (by: number, block: Block, phase: Phase = 'generic'): HotStuffMessage => ({
  type: 'VOTE',
  statement: vote(by, block, { phase }),
});

describe('[C23] sync info', () => {
  test.each<[string, HotStuffMessage, boolean]>([
    ['it asks', syncMessage({ highQC: certificate(block1), highTC: timeouts(2) }, true), true],
    ['it is in an earlier view', syncMessage({ highQC: certificate(block1) }), true],
    ['it has a lower certificate', syncMessage({ highTC: timeouts(2) }), true],
    ['it is level', syncMessage({ highQC: certificate(block1), highTC: timeouts(2) }), false],
  ])('goes to a replica if %s, once in a period: %s', (_what, message, isSent) => {
    const bench = benchWithBlocks(block1);
    bench.receive(syncMessage({ highQC: certificate(block1), highTC: timeouts(2) }), r(0));
    const answers = [1, 2].flatMap(() => sentOfType(bench.receive(message), 'SYNC'));
    expect(answers).toMatchObject(isSent ? [{ to: [r(2)], asks: false }] : []);
  });

  test('with an invalid decision is refused', () => {
    const bench = basicBench();
    const effects = bench.receive(syncMessage({ decided: phaseCertificate('prepare', block1) }));
    expect([noteLines(effects), bench.state.highQC.view]).toEqual([
      ['certificateRefused from=2'],
      0,
    ]);
  });

  test('keeps timeouts until a certificate ends their view or a later one, and takes none of an ended view', () => {
    const bench = new HotStuffTestBench();
    const held = [
      { highTC: timeouts(2) },
      { highTC: timeouts(1) },
      { highQC: certificate(block1) },
      { highQC: certificate(block2) },
    ].map((info) => {
      bench.receive(syncMessage(info));
      return bench.state.highTC?.[0]?.body.view;
    });
    expect([held, bench.state.view]).toEqual([[2, 2, 2, undefined], 3]);
  });

  test('[K9] [K11] a timeout is kept once for each voter, the first of its highest view, and none of a stranger', () => {
    const bench = new HotStuffTestBench();
    const higher = timeoutMessage(0, 3, { sync: syncInfoOf(certificate(block1)) });
    for (const message of [
      timeoutMessage(0, 2),
      timeoutMessage(0, 3),
      higher,
      timeoutMessage(0, 1),
      timeoutMessage(9, 3),
    ])
      bench.receive(message);
    expect([...bench.state.timeouts.values()]).toEqual([timeout(0, 3)]);
  });

  test('[K11] a timeout for a view that has not begun gives way to one for the current view', () => {
    const bench = new HotStuffTestBench();
    for (const view of [2, 1]) bench.receive(timeoutMessage(0, view));
    expect([...bench.state.timeouts.values()]).toEqual([timeout(0, 1)]);
  });

  test('[E11] a timeout that names a certificate of a later view than its own is refused', () => {
    const message = {
      type: 'TIMEOUT',
      statement: timeout(0, 1, 2),
      sync: syncInfoOf(certificate(block2)),
      vote: null,
    } as const;
    expect(noteLines(new HotStuffTestBench().receive(message))).toEqual([
      'certificateRefused from=2',
    ]);
  });

  describe('for replicas that were not heard', () => {
    /** It is idle, and has counted its own vote of view 2. */
    function idle() {
      const bench = new HotStuffTestBench();
      return { bench, effects: bench.propose(block1, block2) };
    }

    test('is sent when the cluster is idle, again and again, to those that voted in no such view', () => {
      const { bench, effects } = idle();
      expect(timerLines('laggards', effects)).toEqual(['300 to 600']);
      expect(timerLines('laggards', bench.receive(voting(0, block2)))).toEqual([]);
      for (const block of [block2, block1])
        bench.step({ type: 'unverified', from: r(1), message: voting(1, block) });
      bench.receive(voting(9, block2));
      const again = bench.timeout('laggards');
      expect([sentOfType(again, 'SYNC'), timerLines('laggards', again)]).toMatchObject([
        [{ to: [r(2)], asks: true }],
        ['300 to 600'],
      ]);
      expect(bench.state.peerViews.has(r(9))).toBe(false);
      bench.receive(syncMessage({ highQC: certificate(block1) }));
      expect(bench.timeout('laggards')).toEqual([]);
    });

    test('is not sent while there is work', () => {
      const { bench } = idle();
      bench.request(1);
      expect(bench.timeout('laggards')).toEqual([]);
    });

    test('[K13] has its timer set again after a sleep', () => {
      expect(timerLines('laggards', idle().bench.step({ type: 'wake', elapsedTicks: 1 }))).toEqual([
        '300 to 600',
      ]);
    });
  });
});

describe('a replica that has stopped signing', () => {
  test('refuses requests, and no other event brings a message or a timer', () => {
    const bench = stoppedBench();
    expect(replyLines(bench.request(50))).toEqual(['stopped-voting 50']);
    const effects = [
      bench.timeout('laggards'),
      bench.timeout('view'),
      bench.step({ type: 'wake', elapsedTicks: 1 }),
      bench.receive(syncMessage({}, true)),
    ];
    expect(effects.flat()).toEqual([]);
  });

  test('gives no vote for the block that showed it, and says why after a restart', () => {
    const { state, disk } = stoppedBench();
    const { startEffects } = new HotStuffTestBench({ self: r(2), ...frequentCheckpoints, disk });
    expect([state.lastVote?.view, state.viewTimerFor, sendLines(startEffects)]).toEqual([
      7,
      null,
      [],
    ]);
    expect(noteLines(startEffects).at(-1)).toBe(`assumptionBroken text=${state.stopped}`);
  });
});

describe('[CS19] after a crash a replica', () => {
  const again = ({ disk, state: { self } }: HotStuffTestBench): HotStuffTestBench =>
    new HotStuffTestBench({ self, disk });

  test('reports what it has, and repeats only what concerns its view', () => {
    const bench = new HotStuffTestBench({ self: r(1) });
    bench.request(1);
    bench.timeout('view');
    bench.receive(syncMessage({ highTC: timeouts(2) }));
    bench.timeout('view');
    const { startEffects } = again(bench);
    expect(noteLines(startEffects)).toEqual(['recovered blocks=1 view=3']);
    expect(sendLines(startEffects)).toEqual(['TIMEOUT to 0 1 2 3', 'SYNC to 0 2 3']);
  });

  test('repeats the vote of the view before its own, since the next leader counts it, but not that timeout', () => {
    const bench = new HotStuffTestBench({ self: r(0) });
    bench.request(1);
    bench.timeout('view');
    bench.receive(proposalOf(blockOf(2, null)));
    expect(sendLines(again(bench).startEffects)).toEqual(['VOTE to 3', 'SYNC to 1 2 3']);
  });

  test('has the certificates inside its blocks, although it never voted', () => {
    const bench = benchMissingBlock(block2);
    bench.receive({ type: 'BLOCKS', blocks: [block1, block2], lastQC: null });
    expect(again(bench).state).toMatchObject({ view: 2, highQC: { view: 1 }, lastVotedView: 0 });
  });

  test.each(['safety', 'proposal', 'stable', 'stable/0000000000000000', 'block/1/a', 'stopped'])(
    'signs nothing with a damaged %s',
    (key) => {
      const bench = new HotStuffTestBench(frequentCheckpoints);
      growChain(bench, 9);
      const { startEffects, state } = new HotStuffTestBench({
        ...frequentCheckpoints,
        disk: new Map<string, Json>(bench.disk).set(key, 7),
      });
      expect([sendLines(startEffects), state.stopped]).toEqual([
        [],
        expect.stringContaining(`wrote: ${key.replace(/^stable.*/, 'stable')}`),
      ]);
    },
  );

  test('must be started first, and once', () => {
    expect(() =>
      new HotStuffTestBench().step({ type: 'start', durable: new Map(), incarnation: 2 }),
    ).toThrow('start');
  });
});
