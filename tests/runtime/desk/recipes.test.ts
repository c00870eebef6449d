/** What people can do at desks, on the real cores. Each act takes ten seconds. */
import { describe, expect, test } from 'vitest';
import { endDigestOf } from '#runtime/simulator/scripts/end-digest.ts';
import { playbackOf } from '#runtime/simulator/scripts/playback.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { deskCluster, number, signer, word } from './desk-cluster.ts';

const worlds = bySuiteSize({
  quick: [{ seed: 1, delayMin: 150 }],
  full: [1, 2, 3].flatMap((seed) => [20, 150].map((delayMin) => ({ seed, delayMin }))),
});

/** Whether some honest replica has seen all parts of the evidence. A room convicts only then. */
const isProven = ({ playback: { forensics } }) =>
  forensics.evidence.some((one) => forensics.holdersOf(one).length > 0);

/** Lets `machine` hold its next `kind`, which a write causes. */
function holdNext(cluster, machine, kind) {
  cluster.stopAt(machine, 'out', kind);
  cluster.write(machine, 'soup');
  return cluster.state(machine).held[0];
}

describe.each(worlds)('seed $seed, links of $delayMin ms', (world) => {
  test('a Raft leader forks the log', async () => {
    const cluster = await deskCluster('raft', world);
    const { leader, others, logs } = cluster;
    const [a, b, victim] = others;
    const held = holdNext(cluster, leader, 'AppendEntries');
    cluster.send(leader, held, [word('entries.0.request', 'sushi')], [victim], [a, b]);
    cluster.act(leader, { type: 'clear' });
    expect([logs[a][3], logs[b][3], logs[victim][3]]).toEqual(['soup', 'soup', 'sushi']);
  });

  test('a Raft follower forks the log', async () => {
    const cluster = await deskCluster('raft', world);
    const [me, a, b] = cluster.others;
    cluster.stopAt(me, 'in', 'AppendEntries');
    cluster.write(b, 'soup');
    const [held] = cluster.state(me).held;
    const { term, prevLogIndex: index } = held.message;
    const numbers = [
      number('term', term + 1),
      number('prevLogIndex', index + 1),
      number('leaderCommit', index + 2),
    ];
    cluster.send(me, held, [...numbers, word('entries.0.request', 'sushi')], [a]);
    cluster.send(me, held, [...numbers, word('entries.0.request', 'pizza')], [b]);
    expect([cluster.logs[a][index + 2], cluster.logs[b][index + 2]]).toEqual(['sushi', 'pizza']);
  });

  test.each([
    ['pbft', 0, 'PRE-PREPARE', 'batch.0'],
    ['hotstuff', 1, 'PROPOSAL', 'block.batch.0'],
  ])('%s convicts a leader that sends two words, and goes on', async (name, liar, kind, path) => {
    const cluster = await deskCluster(name, world);
    const held = holdNext(cluster, liar, kind);
    cluster.send(liar, held, [word(path, 'sushi')], [3], [1 - liar, 2]);
    cluster.act(liar, { type: 'clear' });
    cluster.write(2, 'rice');
    expect(cluster.convicted()).toEqual([liar]);
    expect(isProven(cluster)).toBe(true);
    expect(cluster.logs[3]).toContain('rice');
    expect(cluster.differ(2, 3)).toBe(false);
  });

  test('a primary and an accomplice fork PBFT, and the script plays the same again', async () => {
    const cluster = await deskCluster('pbft', world);
    const [mate, other, victim] = cluster.others;
    cluster.send(0, holdNext(cluster, 0, 'PRE-PREPARE'), [word('batch.0', 'sushi')], [victim]);
    for (const [who, kind] of [
      [mate, 'PREPARE'],
      [mate, 'COMMIT'],
      [0, 'COMMIT'],
    ])
      cluster.send(who, cluster.last(who, kind, victim), [signer(who)], [victim]);
    cluster.act(0, { type: 'clear' });
    expect([cluster.logs[other][2], cluster.logs[victim][2]]).toEqual(['soup', 'sushi']);

    const script = JSON.parse(JSON.stringify(cluster.script));
    const again = playbackOf(script, cluster.harness, { checkers: 'off', hasForensics: true });
    again.simulation.start();
    while (again.next <= script.until) again.runNext();
    expect(endDigestOf(again)).toBe(endDigestOf(cluster.playback));
  });
});

test('a vote in the name of a neighbour is refused, even after the decision, and convicts nobody', async () => {
  const cluster = await deskCluster('pbft');
  cluster.send(1, cluster.last(1, 'COMMIT'), [signer(2)], [3]);
  expect(cluster.receipt(1, 3)).toMatchObject({ refusal: 'signature', isChanged: false });
  expect(cluster.last(3, 'COMMIT', 1).mark).toBe('refused');
  expect(cluster.convicted()).toEqual([]);
});

test('[R2] a heartbeat of an old term is refused with its reason', async () => {
  const cluster = await deskCluster('raft');
  const { leader, others } = cluster;
  const changes = [number('term', 0), number('prevLogTerm', 0)];
  cluster.send(leader, cluster.last(leader, 'Heartbeat'), changes, [others[0]]);
  expect(cluster.receipt(leader, others[0])).toMatchObject({
    notes: [{ note: 'appendRefused', reason: 'stale-term' }],
    sent: ['StaleTerm'],
    isChanged: false,
  });
});

test('a receipt tells an accepted proposal from a repeated one', async () => {
  const cluster = await deskCluster('pbft');
  const { id } = holdNext(cluster, 0, 'PRE-PREPARE');
  cluster.act(0, { type: 'deliver', ids: [id], to: [1] });
  expect(cluster.receipt(0, 1)).toMatchObject({ sent: ['PREPARE'], isChanged: true });
  cluster.act(0, { type: 'repeat', ids: [id], to: [1] });
  expect(cluster.receipt(0, 1)).toMatchObject({ refusal: null, isChanged: false });
});

test.each([
  ['raft', 'AppendEntries', 'entries.0.request'],
  ['pbft', 'PRE-PREPARE', 'batch.0'],
])(
  'under %s, a prepared edit changes only the next proposal, while the clocks run',
  async (name, kind, path) => {
    const cluster = await deskCluster(name);
    const { leader, others, simulation } = cluster;
    const [a, b, victim] = others;
    const { id } = cluster.last(leader, kind);
    const edit = { id, changes: [word(path, 'sushi')], original: [a, b], edited: [victim] };
    cluster.act(leader, { type: 'prepare', ...edit });
    expect(cluster.state(leader).preparedFor).toBe(kind);
    expect(simulation.liars.size).toBe(0);
    cluster.write(leader, 'soup');
    expect(cluster.state(leader).preparedFor).toBeNull();
    expect(cluster.differ(a, victim) || isProven(cluster)).toBe(true);
    expect(cluster.deeds.map(({ act, peers }) => [act, peers.length])).toEqual([
      ['edit', 1],
      ['deliver', 2],
    ]);
  },
);
