/** Leaders that stop halfway, propose two blocks or get old messages, and how the cluster recovers. */
import { describe, expect, test } from 'vitest';
import * as basicRules from '#protocols/hotstuff/basic.ts';
import * as chainedRules from '#protocols/hotstuff/chained.ts';
import { bugs } from '#protocols/hotstuff/faults/bugs.ts';
import { basicHotStuffHarness, hotStuffHarness } from '#protocols/hotstuff/faults/index.ts';
import type { Block, Certificate, HotStuffMessage, Phase } from '#protocols/hotstuff/messages.ts';
import type { Rules } from '#protocols/hotstuff/rules.ts';
import { r } from '../fixtures/ids.ts';
import { batch } from '../pbft/statements.ts';
import { HotStuffTestBench, noteEffectsOf, noteReasonsOf, sentOfType } from './test-bench.ts';
import {
  blockOf,
  digestOf,
  proposalOf,
  quorum,
  syncInfoOf,
  timeoutMessage,
  timeouts,
  vote,
} from './statements.ts';
import { TwinsRun } from './twins/lockstep.ts';
import { HotStuffTestCluster } from './test-cluster.ts';

const certified = (phase: Phase, block: Block): Certificate => ({
  phase,
  view: block.view,
  block: digestOf(block),
  votes: quorum().map((i) => vote(i, block, { phase })),
});
const one = blockOf(1, null, { batch: batch(1) });

describe('[BH2] a leader stops when only one replica has the prepare certificate', () => {
  test('the others continue, and all decide the same', () => {
    const cluster = new HotStuffTestCluster(4, { harness: basicHotStuffHarness });
    cluster.stop = (from, to, message) =>
      from === r(1) && message.type === 'PRE-COMMIT' && to !== r(0);
    cluster.write();
    cluster.run(20);
    expect(cluster.states().map(({ highQC }) => highQC.view)).toEqual([1, 1, 0, 0]);
    cluster.crash(1);
    cluster.run(5_000);
    expect(cluster.settled.size).toBe(1);
    expect(new Set(cluster.digests()).size).toBe(1);
  });

  test('the next leader builds on it if one of the n - f reports includes it', () => {
    const bench = new HotStuffTestBench({ self: r(2), rules: basicRules });
    bench.step({ type: 'request', requests: batch(2) });
    bench.propose(one);
    bench.timeout('view');
    const key = syncInfoOf(certified('prepare', one));
    bench.receive(timeoutMessage(0, 1, { sync: key }), r(0));
    bench.receive(timeoutMessage(3, 1), r(3));
    expect(bench.state.view).toBe(2);
    const told = [0, 3].flatMap((i) =>
      bench.receive({ type: 'NEW-VIEW', view: 2, sync: key }, r(i)),
    );
    expect(sentOfType(told, 'PROPOSAL')[0]?.block.justify).toMatchObject({
      phase: 'prepare',
      view: 1,
    });
  });
});

describe('[BH4] a lock that only its holder knows of', () => {
  const rival = proposalOf(blockOf(2, null), { tc: timeouts(1) });
  const early: Rules = {
    ...basicRules,
    lockedBy: ({ view, digest }, phase) => (phase === 'prepare' ? { view, block: digest } : null),
  };

  /** One replica alone gets the prepare certificate of view 1; the leader of view 2 hears n - f others. */
  function afterwards(rules: Rules): string[] {
    const bench = new HotStuffTestBench({ rules });
    bench.propose(one);
    bench.receive({ type: 'PRE-COMMIT', certificate: certified('prepare', one) }, r(1));
    bench.receive(
      { type: 'SYNC', sync: syncInfoOf(certified('prepare', one), timeouts(1)), asks: false },
      r(0),
    );
    expect(bench.state.view).toBe(2);
    return noteReasonsOf(bench.receive(rival, r(2)));
  }

  test('three phases: a replica that alone has a prepare certificate is not locked, and votes for another block', () => {
    expect(afterwards(basicRules)).toEqual([]);
  });

  test('two phases: it is locked, and always refuses the block that n - f others would accept', () => {
    expect(afterwards(early)).toContain('locked');
  });
});

test('[BH9] [HB1] two blocks to two halves of four: at most one is prepared, and the next view decides', () => {
  const cluster = new HotStuffTestCluster(4, { harness: basicHotStuffHarness });
  cluster.turn(1, 'HB1');
  cluster.writeEach(3);
  expect(cluster.settled.size).toBe(3);
  const voted = cluster.sent.flatMap(({ message }) =>
    message.type === 'VOTE' && message.statement.body.view === 1
      ? [message.statement.body.block]
      : [],
  );
  expect(new Set(voted).size).toBe(2);
  const prepared = cluster.notes.flatMap(({ note }) =>
    note.note === 'certified' && note.view === 1 && note.phase === 'prepare' ? [note.block] : [],
  );
  expect(new Set(prepared).size).toBeLessThanOrEqual(1);
});

describe('[BH14] a leader under a flood of old NEW-VIEWs', () => {
  const two = { ...blockOf(2, one), justify: certified('prepare', one) };

  function leading(): HotStuffTestBench {
    const bench = new HotStuffTestBench({ self: r(3), rules: basicRules });
    bench.step({ type: 'request', requests: batch(2) });
    bench.receive({
      type: 'SYNC',
      sync: syncInfoOf(certified('prepare', one), timeouts(2, quorum(), 1)),
      asks: false,
    });
    bench.receive({ type: 'BLOCKS', blocks: [one], lastQC: null }, r(1));
    bench.receive({ type: 'BLOCKS', blocks: [one], lastQC: null }, r(2));
    return bench;
  }

  test('counts and keeps one for each sender, and proposes on the highest certificate', () => {
    const bench = leading();
    const old = (view: number): HotStuffMessage => ({
      type: 'NEW-VIEW',
      view,
      sync: syncInfoOf(one.justify),
    });
    for (let i = 0; i < 50; i++) bench.receive(old(1 + (i % 3)), r(0));
    expect(bench.state.newViews.size).toBeLessThanOrEqual(2);
    expect(bench.state.proposedView).toBe(0);
    const [proposal] = sentOfType(bench.receive(old(3), r(1)), 'PROPOSAL');
    expect(proposal?.block).toMatchObject({ view: 3, justify: { view: 1 } });
  });

  test('refuses one with an invalid certificate', () => {
    const bench = leading();
    const few = { ...certified('prepare', two), votes: [] };
    const effects = bench.receive({ type: 'NEW-VIEW', view: 3, sync: syncInfoOf(few) }, r(0));
    expect(noteEffectsOf(effects)).toContainEqual({ note: 'certificateRefused', from: r(0) });
    expect(bench.state.newViews.has(r(0))).toBe(false);
  });
});

describe('twins in lock step', () => {
  const calm = { pacemaker: 'certified', order: [0, 1, 2, 3] } as const;

  test('[CS2] a twin that never leads, all connected, four views: one commit, and one more by the last votes', () => {
    const scenario = { ...calm, keeps: 2, twinned: 3, splits: [0, 0, 0, 0] };
    expect(new TwinsRun(chainedRules, scenario).run()).toEqual({ conflict: false, committed: 2 });
  });

  test('[CS5] twins lead view 1 with a block each, in a partition of two and three: one block commits', () => {
    const scenario = { ...calm, keeps: 1, twinned: 1, splits: [0b11000, 0, 0, 0, 0, 0] };
    const { conflict, committed } = new TwinsRun(chainedRules, scenario).run();
    expect(conflict).toBe(false);
    expect(committed).toBeGreaterThan(0);
  });
});

describe('[CS27] [C25] an attack that makes the timers double', () => {
  /** Ticks that five requests take after a minute in which no proposal arrived. */
  function afterAttack(bug: (typeof bugs)[number] | null): number {
    const cluster = new HotStuffTestCluster(4, { harness: hotStuffHarness, ...(bug && { bug }) });
    cluster.stop = (_from, _to, message) => message.type === 'PROPOSAL';
    cluster.write();
    cluster.run(60_000);
    cluster.stop = () => false;
    cluster.run(60_000);
    cluster.crash(2);
    const begun = cluster.now;
    cluster.writeEach(5);
    return cluster.now - begun;
  }

  test('lasts no longer than the cap, and the first commit ends it', () => {
    expect(afterAttack(null)).toBeLessThan(10_000);
  });

  test('continues if commits do not end it', () => {
    const bug = bugs.find(({ name }) => name === 'timer-doubles-for-ever');
    expect(() => afterAttack(bug ?? null)).toThrow('a request was never answered');
  });
});
