/** The list of events shows simulated runs in few lines. */
import { expect, test } from 'vitest';
import { stepsAt } from '#protocols/shared/checking/schedule.ts';
import { findDuplicateCommand } from '#ui/cluster/stage/log/log-rows.ts';
import { collapseEvents } from '#ui/cluster/model/events/collapse-events.ts';
import type { EventLogLine } from '#ui/cluster/model/events/event-log.ts';
import { clusterSetup } from '#ui/screens/alone/setups/scenarios.ts';
import { seatFixture } from './fixtures.ts';
import { playTimeline, putAction } from '../../screens/alone/timeline-helpers.ts';

const { script } = clusterSetup('raft').scenario;
const texts = (lines: readonly EventLogLine[]) => collapseEvents(lines).map(({ text }) => text);

test('an election takes three lines once it is won, and shows its steps until then', async () => {
  const { events } = (await playTimeline({ ...script, steps: [], until: 4_000 })).run;
  expect(events.length).toBeGreaterThan(10);
  expect(texts(events)).toEqual([
    expect.stringMatching(/^\w+ heard nothing for/),
    expect.stringMatching(/^\w+ leads term 1, elected by/),
    expect.stringMatching(/^\w+ follows \w+ in term 1. \w+, \w+ and \w+ do the same$/),
  ]);
  const won = events.findIndex(({ text }) => text.includes('elected by'));
  expect(texts(events.slice(0, won)).join()).toMatch(/stands for election.*votes for/);
  const other: EventLogLine = {
    id: 0,
    at: 0,
    moment: 0,
    about: [],
    text: 'A fault',
    tone: 'fault',
  };
  expect(texts(events.toSpliced(-1, 0, other)).slice(-2)).toEqual(['A fault', events.at(-1)?.text]);
});

test('a command that its client sent again is logged as a repeat; equal words alone are not', async () => {
  const run = async (delayMin: number, ...values: string[]) => {
    const world = { ...script.world, network: { ...script.world.network, delayMin } };
    const steps = stepsAt(10_000, ...values.map((value, i) => putAction(i + 1, value)));
    // A leader of Multi-Paxos does not look for a request in the slots that it has proposed.
    const protocol = 'multipaxos';
    const { run, last } = await playTimeline({ ...script, protocol, world, steps, until: 16_000 });
    const twice = findDuplicateCommand(
      last.replicas.map(({ summary }, i) => seatFixture(i, { summary })),
    );
    return [
      twice,
      run.events.find(({ text }) => text.includes('repeats the one'))?.rationale?.lesson,
    ];
  };
  expect(await run(600, 'tea')).toEqual(['put x = tea', 'no-answer-yet']);
  expect(await run(20, 'tea', 'tea')).toEqual(['put x = tea', undefined]);
  expect(await run(20, 'tea', 'rice')).toEqual([null, undefined]);
});
