/** The cluster of the first page, and the scenarios that the page names. */
import { expect, test } from 'vitest';
import { DemoCluster } from '#app/home/cluster/demo-cluster.ts';
import { isLeading } from '#runtime/cluster/seat-view.ts';

/** Enough for an election and some writes with the timing profile `lecture`, in ticks. */
const whileTicks = 40_000;

const wait = (cluster: DemoCluster) => cluster.advance(cluster.now + whileTicks);
const lastCommitted = ({ view }: DemoCluster) =>
  Math.max(0, ...view.entries.flatMap(({ index, isCommitted }) => (isCommitted ? index : [])));

/** Crashes or restarts the replicas at these places of the ring. */
function toggle(cluster: DemoCluster, ...places: readonly number[]): void {
  const seats = cluster.view.seats.filter((_, place) => places.includes(place));
  for (const { index } of seats) cluster.toggle(index);
}

test('it opens with its leader on top of the ring, and with committed entries', async () => {
  const cluster = await DemoCluster.open();
  expect(cluster.view.seats.map(isLeading)).toEqual([true, false, false, false, false]);
  expect(cluster.view.state.text).toMatch(/^\w+ leads term 1\.$/);
  expect(lastCommitted(cluster)).toBeGreaterThan(0);
});

test('after a crash of the leader the others commit without it, and it catches up after a restart', async () => {
  const cluster = await DemoCluster.open();
  toggle(cluster, 0);
  expect(cluster.view.state.text).toBe('No leader. Who takes over?');
  wait(cluster);
  expect(cluster.view.state.text).toMatch(/leads term [2-9]/);
  const copies = [false, true, true, true, true];
  expect(cluster.view.entries[0]).toMatchObject({ copies, isCommitted: true });
  toggle(cluster, 0);
  wait(cluster);
  expect(cluster.view.entries[0]?.copies).toEqual([true, true, true, true, true]);
});

test('without a majority nothing is committed, and the page says so', async () => {
  const cluster = await DemoCluster.open();
  toggle(cluster, 1, 2, 3);
  // Answers that were in flight may still commit an entry.
  wait(cluster);
  const before = lastCommitted(cluster);
  wait(cluster);
  expect(cluster.view.state).toEqual({ text: '2 left, 3 needed: no decisions.', tone: 'fail' });
  expect(lastCommitted(cluster)).toBe(before);
  toggle(cluster, 1);
  wait(cluster);
  expect(lastCommitted(cluster)).toBeGreaterThan(before);
});

test('what was committed stays so when all replicas crash and restart', async () => {
  const cluster = await DemoCluster.open();
  const { entries } = cluster.view;
  toggle(cluster, 0, 1, 2, 3, 4);
  toggle(cluster, 0, 1, 2, 3, 4);
  expect(cluster.view.entries).toEqual(entries);
});
