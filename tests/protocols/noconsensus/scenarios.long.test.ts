/** NCS1 to NCS5, and the promises of whole clusters. */
import { expect, test } from 'vitest';
import { quietWorld, type Script, type ScriptStep } from '#protocols/shared/checking/schedule.ts';
import { detailOf } from '#protocols/noconsensus/summary.ts';
import { noConsensusHarness } from '#protocols/noconsensus/faults/index.ts';
import * as schedules from '#protocols/noconsensus/faults/schedules.ts';
import { countDeepStates, runCampaign } from '#runtime/simulator/campaign.ts';
import { checkClientAnswers, notLinearizableTitle } from '#runtime/simulator/checks/history.ts';
import { playbackOf } from '#runtime/simulator/scripts/playback.ts';
import { harnessOf } from '../fixtures/harnesses.ts';
import { put } from '../fixtures/ids.ts';

const harness = harnessOf('noconsensus');

function playedTo(script: Script, until: number) {
  const playback = playbackOf(script, harness);
  const { simulation } = playback;
  simulation.start();
  while (playback.next <= until) playback.runNext();
  expect(simulation.monitor.violation).toBeNull();
  const stores = simulation.machines.map(({ service }) => service?.store);
  return {
    simulation,
    answers: simulation.clients.history.map(({ result }) => result),
    copies: (key: string) => stores.map((store) => store?.read(key)),
    losses: stores.flatMap((_, i) => detailOf(simulation.summary(i))?.losses ?? []),
  };
}

/** The run at a stop of the scenario that has this script. */
function atStop(script: Script, stop: number) {
  const scenario = noConsensusHarness.scenarios.find((one) => one.script === script);
  return playedTo(script, scenario?.versions[0]?.stops[stop]?.at ?? 0);
}

const ok = (value: string | null) => ({ ok: true, value });
const five = (value: string) => Array<string>(5).fill(value);

test('[NCS1] both sides are answered, and the later stamp wins from the smaller side', () => {
  const split = atStop(schedules.conflictingWrites, 0);
  expect(split.answers).toEqual([ok('soup'), ok('pizza')]);
  expect(split.copies('lunch')).toEqual(['pizza', 'pizza', 'soup', 'soup', 'soup']);
  const healed = atStop(schedules.conflictingWrites, 1);
  expect(healed.copies('lunch')).toEqual(five('pizza'));
  expect(healed.losses[0]).toMatchObject({
    loser: { command: { value: 'soup' } },
    winner: { command: { value: 'pizza' } },
  });
});

test('[NCS2] both sides buy the one car, and the checker finds no order for that', () => {
  expect(atStop(schedules.conflictingCas, 0).answers.slice(1)).toEqual([
    ok('sold to S1'),
    ok('sold to S3'),
  ]);
  const healed = atStop(schedules.conflictingCas, 1);
  expect(healed.copies('car')).toEqual(five('sold to S3'));
  expect(checkClientAnswers(healed.simulation)).toMatchObject({ id: 'I16' });
});

test('[NC2] without any fault, a write loses to an older one whose clock is ahead', () => {
  expect(atStop(schedules.clockAhead, 0).copies('lunch')).toEqual(five('soup'));
  const later = atStop(schedules.clockAhead, 1);
  expect(later.answers).toEqual([ok('soup'), ok('pizza'), ok('soup')]);
  expect(checkClientAnswers(later.simulation)).toMatchObject({ id: 'I16' });
});

test('[NCS3] with majorities, the smaller side waits until the network heals', () => {
  const split = atStop(schedules.smallerSideWaits, 0);
  expect(split.answers).toEqual([ok('soup'), null]);
  expect(split.copies('lunch')).toEqual(['pizza', 'pizza', 'soup', 'soup', 'soup']);
  const healed = atStop(schedules.smallerSideWaits, 1);
  expect(healed.answers).toEqual([ok('soup'), ok('pizza'), ok('pizza')]);
  expect(healed.copies('lunch')).toEqual(five('pizza'));
});

test('[NCS4] with majorities, a read finds the new value and a later one the old', () => {
  const first = atStop(schedules.nonMonotonicRead, 0);
  expect(first.copies('lunch')).toEqual(['pizza', 'soup', 'soup']);
  expect(first.answers).toEqual([ok('soup'), null, ok('pizza')]);
  expect(checkClientAnswers(first.simulation)).toBe('ok');
  const second = atStop(schedules.nonMonotonicRead, 1);
  expect(second.answers.at(-1)).toEqual(ok('soup'));
  expect(checkClientAnswers(second.simulation)).toMatchObject({ id: 'I16' });
});

test('[NCS5] a chat whose lines have their own keys loses nothing', () => {
  expect(atStop(schedules.conflictFreeChat, 0).copies('S1/1')).toEqual([
    'hello',
    'hello',
    null,
    null,
    null,
  ]);
  const { copies, losses } = atStop(schedules.conflictFreeChat, 1);
  expect(['S1/1', 'S2/1', 'S3/1', 'S3/2'].map(copies)).toEqual(
    ['hello', 'lunch?', 'anybody?', 'I am here'].map(five),
  );
  expect(losses).toEqual([]);
});

test('[NC2] a client whose clock is behind gets its acknowledgement, and its later write loses', () => {
  const steps: ScriptStep[] = [
    { type: 'clock', at: 1, machine: 1, clock: { rate: 1, offsetMs: -10_000 } },
    { type: 'request', at: 10, client: 0, command: put('lunch', 'soup') },
    { type: 'request', at: 500, client: 1, command: put('lunch', 'pizza') },
  ];
  const world = { ...quietWorld, clients: 2 };
  const { answers, copies } = playedTo({ ...schedules.conflictFreeChat, world, steps }, 1_000);
  expect(answers).toEqual([ok('soup'), ok('pizza')]);
  expect(copies('lunch')).toEqual(['soup', 'soup', 'soup']);
});

test('a campaign counts the runs that are not linearizable, and none of them fails', () => {
  const plan = { outsiders: 'away', liars: 0, switches: [], tactics: [], mode: 'safety' } as const;
  const sizes = { nodes: [3], seeds: [1, 3], eventsMax: 800 } as const;
  const summaries = runCampaign({ harness }, { ...plan, ...sizes }, () => undefined);
  expect(summaries[0]?.failures).toEqual([]);
  expect(countDeepStates(harness, [], summaries)[notLinearizableTitle]).toBeGreaterThan(0);
  expect(countDeepStates(harness, [], [])[notLinearizableTitle]).toBe(0);
});
