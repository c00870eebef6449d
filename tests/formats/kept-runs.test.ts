/** What was stored of a run that lacks recordings says so. */
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { scriptSchema } from '#protocols/shared/checking/schedule.ts';
import { replayFile } from '../room-simulation/stories/helpers/saved-run.ts';
import { playTimeline } from '../ui/screens/alone/timeline-helpers.ts';
import { readFixture, readJsonFixture } from './releases.ts';

test('a run that was stopped names its missing recordings', async () => {
  const file = new Uint8Array(readFixture('kept-runs/stopped.run.gz'));
  const { run, incarnations } = await replayFile(file);
  expect(run.missing.map(({ name, why }) => `${name} ${why}`).sort()).toEqual([
    'Ana stopped',
    'Ben unrecorded',
  ]);
  expect(incarnations.map(({ end }) => end)).toEqual(['crashed', 'stopped']);
});

test('a script that carries it on shows no fault at the replica without a recording', async () => {
  const script = v.parse(scriptSchema, readJsonFixture('kept-runs/unrecorded.json'));
  const { last } = await playTimeline(script);
  expect(last.replicas.map(({ condition }) => condition).sort()).toEqual(['running', 'unknown']);
});
