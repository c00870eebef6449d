/** A leader that proposes two blocks: the replicas show each other both proposals, which convict it (V1, E1). */
import { expect, test } from 'vitest';
import * as basicRules from '#protocols/hotstuff/basic.ts';
import { accountabilityOf } from '#protocols/hotstuff/evidence.ts';
import { threeChainRule } from '#protocols/hotstuff/certificates.ts';
import type { Block, Certificate } from '#protocols/hotstuff/messages.ts';
import { r } from '../fixtures/ids.ts';
import { batch } from '../pbft/statements.ts';
import { verificationContextOf } from '../pbft/forensic-statements.ts';
import { HotStuffTestBench, sentOfType } from './test-bench.ts';
import {
  blockOf,
  digestOf,
  proposalOf,
  quorum,
  syncInfoOf,
  timeoutMessage,
  vote,
} from './statements.ts';
import { HotStuffTestCluster } from './test-cluster.ts';

const one: Block = blockOf(1, null);
const other: Block = blockOf(1, null, { batch: batch(1) });

test('[E1] it also shows a proposal whose parent it lacks, once', () => {
  const bench = new HotStuffTestBench();
  const mine = blockOf(2, one);
  const theirs = blockOf(2, one, { batch: batch(2) });
  bench.propose(mine);
  expect(bench.state.suspendedProposal).not.toBeNull();
  const heard = sentOfType(bench.propose(blockOf(3, theirs)), 'HEARD');
  expect(heard.map(({ statement }) => statement)).toEqual([proposalOf(mine).statement]);
  expect(sentOfType(bench.propose(blockOf(3, theirs)), 'HEARD')).toEqual([]);
});

test('[HB1] [E1] after a certificate for another block, it shows the others the proposal that it received, once', () => {
  const bench = new HotStuffTestBench();
  bench.propose(one);
  const effects = bench.propose(blockOf(2, other));
  expect(sentOfType(effects, 'HEARD')).toEqual([
    { type: 'HEARD', to: [r(0), r(1), r(2)], statement: proposalOf(one).statement },
  ]);
  expect(sentOfType(bench.propose(blockOf(3, other)), 'HEARD')).toEqual([]);
});

test('[HB1] [E1] a vote for another block is enough, if it is of the view of the received proposal', () => {
  const bench = new HotStuffTestBench({ self: r(2) });
  bench.propose(one);
  const carried = (by: number, block: Block) =>
    bench.receive({ type: 'VOTE', statement: vote(by, block) });
  expect(sentOfType(carried(0, one), 'HEARD')).toEqual([]);
  expect(sentOfType(carried(3, other), 'HEARD')).toHaveLength(1);
  expect(sentOfType(carried(1, other), 'HEARD')).toEqual([]);
  expect(sentOfType(new HotStuffTestBench().propose(blockOf(2, other)), 'HEARD')).toEqual([]);
});

test('[HB1] [E1] a proposal that comes after the certificate of another block is shown when that certificate comes again', () => {
  const bench = new HotStuffTestBench({ rules: basicRules });
  const qc: Certificate = {
    phase: 'prepare',
    view: 1,
    block: digestOf(other),
    votes: quorum().map((i) => vote(i, other, { phase: 'prepare' })),
  };
  bench.receive({ type: 'PRE-COMMIT', certificate: qc });
  expect(sentOfType(bench.propose(one), 'HEARD')).toEqual([]);
  const effects = bench.receive(timeoutMessage(0, 1, { sync: syncInfoOf(qc) }));
  expect(sentOfType(effects, 'HEARD')).toHaveLength(1);
});

test('[HB1] [E1] one of four proposes two blocks: every honest replica sees both', () => {
  const cluster = new HotStuffTestCluster(4);
  cluster.turn(1, 'HB1');
  cluster.writeEach(6);
  cluster.run(8_000);
  const heard = cluster.sent.filter(({ message }) => message.type === 'HEARD');
  expect(heard.length).toBeGreaterThan(0);
  const watch = accountabilityOf(threeChainRule).createWatch({
    ...verificationContextOf(4),
    hasValidSignature: () => true,
  });
  const told = cluster.sent.flatMap(({ to, message }) =>
    to === r(0) && (message.type === 'PROPOSAL' || message.type === 'HEARD')
      ? watch.addVerified(message.statement)
      : [],
  );
  expect(new Set(told.map(({ kind, accused }) => `${kind} ${accused}`))).toEqual(
    new Set([`E1 ${r(1)}`]),
  );
});
