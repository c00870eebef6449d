/** The messages of a decision, measured against the formulas that the screens show. */
import { describe, expect, test } from 'vitest';
import { fastPaxos, multiPaxos, paxos, type PaxosProtocol } from '#protocols/paxos/protocol.ts';
import { timers } from '#protocols/paxos/state.ts';
import { countByKind, sumCounts } from '../fixtures/message-counts.ts';
import { ManualPaxosCluster } from './manual-cluster.ts';

const decisions = 20;

function measured(cluster: ManualPaxosCluster, decide: () => void) {
  cluster.sent.length = 0;
  for (let i = 0; i < decisions; i++) decide();
  return countByKind(cluster.sent.map(({ name }) => ({ type: name })));
}

describe.each([3, 5, 7])('with %i replicas', (n) => {
  const formula = ({ messageCounts }: PaxosProtocol, which = 0) =>
    sumCounts([messageCounts?.formulas[which]?.perDecision(n) ?? {}, decisions]);
  const decide = (cluster: ManualPaxosCluster, contact: number) => () => {
    cluster.write(contact, 'x');
    cluster.deliverAll();
  };

  test('a single decree takes 5(n − 1)', () => {
    const cluster = new ManualPaxosCluster(paxos, n);
    expect(measured(cluster, decide(cluster, 1))).toEqual(formula(paxos));
    expect(cluster.sent).toHaveLength(decisions * 5 * (n - 1));
  });

  test('Multi-Paxos takes 2(n − 1) in a stream, two more through a follower, and 3(n − 1) by itself', () => {
    const cluster = new ManualPaxosCluster(multiPaxos, n).elect(0);
    const stream = formula(multiPaxos, 1);
    expect(measured(cluster, decide(cluster, 0))).toEqual(stream);
    expect(cluster.sent).toHaveLength(decisions * 2 * (n - 1));
    const forwarded = { ForwardRequests: decisions, Commit: decisions };
    expect(measured(cluster, decide(cluster, 1))).toEqual({ ...stream, ...forwarded });
    const alone = measured(cluster, () => {
      decide(cluster, 0)();
      cluster.timeout(0, timers.commitNews);
    });
    expect(alone).toEqual(formula(multiPaxos));
  });

  test('an election takes 2(n − 1) each to ask, to prepare and to begin', () => {
    expect(new ManualPaxosCluster(multiPaxos, n).elect(0).sent).toHaveLength(6 * (n - 1));
  });

  test('a fast step takes (n − 1)(n + 1)', () => {
    const cluster = new ManualPaxosCluster(fastPaxos, n).elect(0);
    expect(measured(cluster, decide(cluster, 1))).toEqual(formula(fastPaxos));
    expect(cluster.sent).toHaveLength(decisions * (n - 1) * (n + 1));
  });
});
