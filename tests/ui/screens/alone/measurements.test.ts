/** *Measured* in a simulated cluster. */
import { expect, test } from 'vitest';
import { quietWorld, stepsAt } from '#protocols/shared/checking/schedule.ts';
import { messageCountsAt } from '#ui/screens/alone/frames/measurements.ts';
import { playTimeline, putAction } from './timeline-helpers.ts';

test('a view change is counted by kind, and a moment before it does not show it', async () => {
  const timeline = await playTimeline({
    title: '',
    protocol: 'pbft',
    bug: null,
    world: { ...quietWorld, nodes: 4, clients: 4 },
    steps: [
      ...stepsAt(100, putAction(1, 'soup')),
      ...stepsAt(1_000, { type: 'crash', machine: 0, write: 'lost' }, putAction(1, 'tea')),
    ],
    until: 5_000,
  });
  expect(messageCountsAt(timeline, timeline.frameAt(999))?.leaderChanges?.last).toBeNull();
  const last = messageCountsAt(timeline, timeline.last)?.leaderChanges?.last;
  expect(last?.era).toBe('view 1');
  // Three replicas are up. Two backups prepare the first slot again, and all three commit it again.
  expect(last?.kinds).toEqual(
    expect.arrayContaining([
      { title: 'VIEW-CHANGE', count: 3 * 3 },
      { title: 'NEW-VIEW', count: 3 },
      { title: 'PREPARE', count: 2 * 3 },
      { title: 'COMMIT', count: 3 * 3 },
    ]),
  );
});
