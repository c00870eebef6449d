/** Basic HotStuff: its three phases of votes on the bench, number 3 of four, and as a cluster. */
import { describe, expect, test } from 'vitest';
import * as basicRules from '#protocols/hotstuff/basic.ts';
import { basicHotStuffHarness } from '#protocols/hotstuff/faults/index.ts';
import type { Block, Certificate, HotStuffMessage, Phase } from '#protocols/hotstuff/messages.ts';
import { r } from '../fixtures/ids.ts';
import { batch } from '../pbft/statements.ts';
import { HotStuffTestBench, noteEffectsOf, sentOfType } from './test-bench.ts';
import { phaseCertificate } from './fixtures.ts';
import {
  blockOf,
  digestOf,
  genesisSyncInfo,
  proposalOf,
  quorum,
  timeoutMessage,
  timeouts,
  vote,
} from './statements.ts';
import { HotStuffTestCluster } from './test-cluster.ts';

const stage = (type: 'PRE-COMMIT' | 'COMMIT' | 'DECIDE', certificate: Certificate) =>
  ({ type, certificate }) satisfies HotStuffMessage;
const votesOf = (effects: ReturnType<HotStuffTestBench['step']>) =>
  sentOfType(effects, 'VOTE').map(({ to, statement: { body } }) => [
    body.phase,
    body.lockView,
    to[0],
  ]);

const one = blockOf(1, null, { batch: batch(1) });
const newBench = (): HotStuffTestBench => new HotStuffTestBench({ rules: basicRules });

/** The phases of `block` up to and with this one. */
function through(
  bench: HotStuffTestBench,
  block: Block,
  last: 'prepare' | 'PRE-COMMIT' | 'COMMIT' | 'DECIDE',
) {
  const effects = [...bench.receive(proposalOf(block), block.proposer)];
  if (last === 'prepare') return effects;
  effects.push(...bench.receive(stage('PRE-COMMIT', phaseCertificate('prepare', block))));
  if (last === 'PRE-COMMIT') return effects;
  effects.push(...bench.receive(stage('COMMIT', phaseCertificate('pre-commit', block))));
  if (last === 'COMMIT') return effects;
  return [...effects, ...bench.receive(stage('DECIDE', phaseCertificate('commit', block)))];
}

describe('[BH1] a view', () => {
  test('takes three votes to its leader, locks with the third, and decides', () => {
    const bench = newBench();
    expect(votesOf(through(bench, one, 'COMMIT'))).toEqual([
      ['prepare', 0, r(1)],
      ['pre-commit', 0, r(1)],
      ['commit', 1, r(1)],
    ]);
    expect(bench.state.lock).toEqual({ view: 1, block: digestOf(one) });
    expect(bench.disk.get('safety')).toMatchObject({
      vote: { phase: 'commit' },
      lock: { view: 1 },
    });
    expect(bench.state.executedCount).toBe(0);
    const effects = bench.receive(stage('DECIDE', phaseCertificate('commit', one)));
    expect(bench.state.executedCount).toBe(1);
    expect(sentOfType(effects, 'NEW-VIEW')).toMatchObject([{ to: [r(2)], view: 2 }]);
  });

  test('[BH8] its leader counts one vote of each member in each phase', () => {
    const bench = new HotStuffTestBench({ self: r(1), rules: basicRules });
    const asked = bench.step({ type: 'request', requests: batch(1) });
    const own = sentOfType(asked, 'PROPOSAL')[0]?.block as Block;
    const count = (phase: Phase, by: number) =>
      bench.receive({ type: 'VOTE', statement: vote(by, own, { phase, lockView: 0 }) });
    expect(
      [...count('prepare', 0), ...count('prepare', 0)].some(({ type }) => type === 'send'),
    ).toBe(false);
    expect(sentOfType(count('prepare', 2), 'PRE-COMMIT')).toHaveLength(1);
    expect(sentOfType(count('prepare', 3), 'PRE-COMMIT')).toEqual([]);
  });
});

describe('[BH7] [H2] a certificate of another phase is refused', () => {
  test.each([
    ['PRE-COMMIT', 'pre-commit'],
    ['COMMIT', 'prepare'],
    ['DECIDE', 'prepare'],
    ['DECIDE', 'pre-commit'],
    ['DECIDE', 'generic'],
  ] as const)('%s with one of %s', (type, phase) => {
    const bench = newBench();
    through(bench, one, 'prepare');
    const effects = bench.receive(stage(type, phaseCertificate(phase, one)));
    expect(noteEffectsOf(effects)).toContainEqual({ note: 'certificateRefused', from: r(2) });
    expect(votesOf(effects)).toEqual([]);
    expect(bench.state.executedCount).toBe(0);
  });

  test('and one of too few', () => {
    const bench = newBench();
    through(bench, one, 'prepare');
    const effects = bench.receive(stage('PRE-COMMIT', phaseCertificate('prepare', one, [0, 1])));
    expect(votesOf(effects)).toEqual([]);
  });
});

test('[H1] each phase is voted once, and none after the view was given up (C9)', () => {
  const bench = newBench();
  through(bench, one, 'PRE-COMMIT');
  expect(votesOf(bench.receive(stage('PRE-COMMIT', phaseCertificate('prepare', one))))).toEqual([]);
  bench.timeout('view');
  expect(votesOf(bench.receive(stage('COMMIT', phaseCertificate('pre-commit', one))))).toEqual([]);
});

test('[HI4] a replica that missed the prepare certificate does not lock on what follows', () => {
  const bench = newBench();
  through(bench, one, 'prepare');
  expect(votesOf(bench.receive(stage('COMMIT', phaseCertificate('pre-commit', one))))).toEqual([]);
  expect(bench.state.lock.view).toBe(0);
});

test('[H4] [BH11] the missing block of a decision is fetched, and then executed', () => {
  const bench = newBench();
  const effects = bench.receive(stage('DECIDE', phaseCertificate('commit', one)));
  expect(sentOfType(effects, 'FETCH')).toMatchObject([{ block: digestOf(one) }]);
  bench.receive({ type: 'BLOCKS', blocks: [one], lastQC: null });
  expect(bench.state.executedCount).toBe(1);
});

test('[C23] [H6] a replica that gave up the view of a decision learns of it in the next view', () => {
  const bench = newBench();
  const decided = phaseCertificate('commit', one);
  through(bench, one, 'DECIDE');
  const sync = {
    ...genesisSyncInfo,
    highQC: phaseCertificate('prepare', one),
    highTC: timeouts(1, quorum(), 1),
  };
  const effects = bench.receive(timeoutMessage(0, 2, { sync }), r(0));
  expect(sentOfType(effects, 'SYNC')).toMatchObject([{ to: [r(0)], sync: { decided } }]);
});

test('[BH3] [BH5] [H5] a replica keeps to its lock until a higher prepare certificate comes', () => {
  const bench = newBench();
  through(bench, one, 'COMMIT');
  const rival = blockOf(3, null);
  const refused = bench.receive(proposalOf(rival, { tc: timeouts(2) }), rival.proposer);
  expect(noteEffectsOf(refused)).toContainEqual(expect.objectContaining({ reason: 'locked' }));
  const prepared = { ...blockOf(5, rival), justify: phaseCertificate('prepare', rival) };
  const higher = bench.receive(proposalOf(prepared, { tc: timeouts(4, quorum(), 3) }), r(1));
  expect(votesOf(higher)).toEqual([['prepare', 0, r(1)]]);
});

test('[H5] a leader proposes on the highest certificate, once n - f replicas have entered the view', () => {
  const bench = new HotStuffTestBench({ self: r(2), rules: basicRules });
  bench.step({ type: 'request', requests: batch(2) });
  through(bench, one, 'PRE-COMMIT');
  bench.timeout('view');
  bench.receive(timeoutMessage(0, 1));
  expect(sentOfType(bench.receive(timeoutMessage(3, 1)), 'PROPOSAL')).toEqual([]);
  expect(bench.state.view).toBe(2);
  const hello: HotStuffMessage = { type: 'NEW-VIEW', view: 2, sync: genesisSyncInfo };
  expect(sentOfType(bench.receive(hello, r(0)), 'PROPOSAL')).toEqual([]);
  expect(sentOfType(bench.receive(hello, r(0)), 'PROPOSAL')).toEqual([]);
  const [proposal] = sentOfType(bench.receive(hello, r(3)), 'PROPOSAL');
  expect(proposal?.block.justify).toMatchObject({ phase: 'prepare', view: 1 });
});

test('[E12] a leader does not propose if its timeouts name a higher certificate than it has', () => {
  const bench = new HotStuffTestBench({ self: r(0), rules: basicRules });
  bench.step({ type: 'request', requests: batch(2) });
  // A liar sends timeouts below the certificate that it shows: the view is adopted, the certificate is not.
  const far = phaseCertificate('prepare', blockOf(6, null));
  const shown: HotStuffMessage = {
    type: 'SYNC',
    sync: { ...genesisSyncInfo, highQC: far, highTC: timeouts(3, quorum(), 2) },
    asks: false,
  };
  bench.receive(shown, r(3));
  expect([bench.state.view, bench.state.highQC.view]).toEqual([4, 0]);
  const hello: HotStuffMessage = { type: 'NEW-VIEW', view: 4, sync: genesisSyncInfo };
  const effects = [1, 2, 3].flatMap((i) => bench.receive(hello, r(i)));
  expect(sentOfType(effects, 'PROPOSAL')).toEqual([]);
  // Once somebody sends the certificate that they name, it proposes.
  const prepared = { ...genesisSyncInfo, highQC: phaseCertificate('prepare', blockOf(2, null)) };
  bench.receive({ type: 'NEW-VIEW', view: 4, sync: prepared }, r(2));
  expect(bench.state.highQC.view).toBe(2);
});

test.each([0, 1, 2, 3])('[HI9] four replicas without %i decide', (gone) => {
  const cluster = new HotStuffTestCluster(4, { harness: basicHotStuffHarness });
  cluster.crash(gone);
  cluster.writeEach(3);
  expect(cluster.settled.size).toBe(3);
});

test('[BH12] a decision that only one replica hears reaches the others unchanged', () => {
  const cluster = new HotStuffTestCluster(4, { harness: basicHotStuffHarness });
  cluster.stop = (_from, to, message) => message.type === 'DECIDE' && to !== r(0);
  cluster.write();
  cluster.run(5_000);
  cluster.stop = () => false;
  cluster.run(5_000);
  expect(cluster.settled.size).toBe(1);
  expect(new Set(cluster.digests()).size).toBe(1);
});
