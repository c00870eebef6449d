/** What the panels say about a simulated cluster agrees with its cores. */
import { expect, test } from 'vitest';
import { protocolNamed } from '#protocols/registry.ts';
import { playbackOf } from '#runtime/simulator/scripts/playback.ts';
import { seatStatusText } from '#ui/cluster/model/seat-text.ts';
import { logRowAt } from '#ui/cluster/stage/log/log-rows.ts';
import { indicesIn } from '../../../room-simulation/fuzzer/commit-count-check.ts';
import { deskCluster, number, put, word } from '../../../runtime/desk/desk-cluster.ts';
import { playTimeline } from './timeline-helpers.ts';

const lastSeatsOf = (timeline) => timeline.run.moments.at(-1).picture.seats;

test('a count of commits ends where a step has ended, also after a long stop', async () => {
  const cluster = await deskCluster('pbft', { nodes: 4 });
  const { script, harness } = cluster;
  cluster.step({ type: 'crash', machine: 0, write: 'lost' }, 100);
  for (let i = 0; i < 27; i++)
    cluster.step({ type: 'request', client: 1 + (i % 3), command: put(`dish ${i}`) }, 2);
  cluster.run(30_000);

  const steps: number[][] = [];
  const trace = ({ effects }) =>
    steps.push(effects.flatMap(({ type, index }) => (type === 'apply' ? index : [])));
  const playback = playbackOf(script, harness, { checkers: 'off', trace });
  playback.simulation.start();
  while (playback.next <= script.until) playback.runNext();
  expect(Math.max(...steps.map(({ length }) => length))).toBeGreaterThan(13);

  const { events } = (await playTimeline(script)).run;
  const counted = events.flatMap((line) => [
    ...(line.earlier ?? []).map((one) => ({ ...line, ...one })),
    line,
  ]);
  const ends = counted
    .filter(({ text }) => text.includes('up to'))
    .map((line) => indicesIn(line).last);
  expect(steps.map((indices) => indices.at(-1))).toEqual(expect.arrayContaining(ends));
  expect(ends.at(-1)).toBe(28);
});

test('HotStuff’s empty blocks are committed in the logs, as in the chain', async () => {
  const cluster = await deskCluster('hotstuff');
  for (const value of ['soup', 'rice']) cluster.write(1, value);
  const { moments } = (await playTimeline(cluster.script)).run;
  const cells = moments.flatMap(({ picture: { seats } }) => {
    const { commitIndex = 0, lastIndex = 0, executed } = seats[0]?.summary ?? {};
    const isEmpty = executed?.n > commitIndex && executed.n < lastIndex;
    return isEmpty ? logRowAt(seats, executed.n).cells[0].committed : [];
  });
  expect(new Set(cells)).toEqual(new Set([true]));
});

test.each(['raft', 'multipaxos'])(
  'a %s replica that only asks for pre-votes is no candidate',
  async (name) => {
    const cluster = await deskCluster(name, { nodes: 3 });
    for (const machine of [cluster.leader, cluster.others[0]])
      cluster.step({ type: 'crash', machine, write: 'lost' }, 10);
    cluster.run(20_000);
    const seat = lastSeatsOf(await playTimeline(cluster.script))[cluster.others[1]];
    expect(seatStatusText(seat, protocolNamed(name).terms)).toBe('pre-candidate');
  },
);

test('after a fork by hand, the checker does not say that the victim made the entry', async () => {
  const cluster = await deskCluster('raft', { nodes: 3 });
  const { leader, others, simulation } = cluster;
  const [liar, victim] = others;
  cluster.stopAt(liar, 'in', 'AppendEntries');
  cluster.write(leader, 'soup');
  const { term, lastIndex } = simulation.summary(leader);
  const numbers = { term: term + 1, prevLogIndex: lastIndex, leaderCommit: lastIndex + 1 };
  const changes = Object.entries(numbers).map(([path, value]) => number(path, value));
  const held = cluster.state(liar).held[0];
  cluster.send(liar, held, [...changes, word('entries.0.request', 'sushi')], [victim]);
  const { violation } = (await playTimeline(cluster.script)).simulation.monitor;
  expect(violation.text).toMatch(/is in the log of \S+, but no leader of that term has made it/);
});
