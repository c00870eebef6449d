/** A simulated cluster carries on from a moment of a saved run, whose signatures it cannot make. */
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { scriptSchema } from '#protocols/shared/checking/schedule.ts';
import { replaySavedRun } from '#runtime/replay/replay.ts';
import { setupFromSavedRun } from '#ui/screens/saved-run/continue-run.ts';
import { playSavedRun } from '#ui/screens/saved-run/play-saved-run.ts';
import { wallClockOf } from '#ui/base/kit/text/durations.ts';
import { stagePictureAt } from '#ui/cluster/time/stage-history.ts';
import { runScript } from '#runtime/simulator/run.ts';
import {
  harnessOf,
  logProtocols,
  singleValueProtocols,
} from '../../protocols/fixtures/harnesses.ts';
import { applyActions, playTimeline, putAction } from '../../ui/screens/alone/timeline-helpers.ts';
import { savedRunFileOf, recordLikeTabs } from './saved-run-fixtures.ts';
import { nonEmpty, present } from '../../setup/present.ts';
import { isFullSize, bySuiteSize } from '../../setup/suite-size.ts';
import type { ProtocolName } from '#protocols/registry.ts';

async function opened(...given: Parameters<typeof savedRunFileOf>) {
  const file = await savedRunFileOf(...given);
  const replayed = await replaySavedRun(file, () => undefined);
  if (!replayed.ok) throw new Error(replayed.error);
  return { file, replayed };
}

test.each(bySuiteSize<readonly ProtocolName[]>({ quick: ['raft'], full: logProtocols }))(
  '%s has the recorded logs, and replaces a leader after that',
  async (name) => {
    const { file, replayed } = await opened(name, recordLikeTabs(name, { eventsMax: 1_000 }));
    const run = await playSavedRun(file, replayed, () => undefined);
    const at = (run.moments[run.moments.length >> 1]?.at ?? 0) + 0.2;
    const { script } = (await setupFromSavedRun(file, replayed, wallClockOf(run, at))).scenario;
    // Another seed gives other keys than the recorded replicas had. Client 8 is none of the recorded ones.
    const text = JSON.stringify({ ...script, world: { ...script.world, seed: 99, clients: 9 } });
    const timeline = await playTimeline(v.parse(scriptSchema, JSON.parse(text)));
    const { simulation } = timeline;
    for (const { id, summary } of nonEmpty(stagePictureAt(run, at)?.seats)) {
      const replica = timeline.frames[0]?.replicas.find((one) => one.id === id);
      expect(replica?.summary?.log).toEqual(present(summary).log);
    }
    const machine = Math.max(0, simulation.leader());
    applyActions(timeline, { type: 'crash', machine, write: 'lost' }, putAction(8, 'later'));
    timeline.advance(30_000, () => timeline.last.waiting.length === 0);
    expect(timeline.last.commands).toMatchObject([{ state: 'done' }]);
    applyActions(timeline, { type: 'restart', machine }, putAction(8, 'again'));
    timeline.advance(timeline.now + 5_000);
    const { members } = timeline.last.cluster.membership;
    const inside = simulation.machines.filter(({ self }) => members.includes(self));
    expect(new Set(inside.map(({ service }) => service?.digest())).size).toBe(1);
    expect(simulation.counts.refused).toBe(0);
    expect(timeline.observer.violation).toBeNull();
  },
);

if (isFullSize) {
  test.each(singleValueProtocols)(
    '%s has the recorded instances, and decides more after that',
    async (name) => {
      const { file, replayed } = await opened(name, recordLikeTabs(name, { eventsMax: 1_000 }));
      const run = await playSavedRun(file, replayed, () => undefined);
      const at = (run.moments[run.moments.length >> 1]?.at ?? 0) + 0.2;
      const { script } = (await setupFromSavedRun(file, replayed, wallClockOf(run, at))).scenario;
      const { frames } = await playTimeline(script);
      for (const { id, summary } of nonEmpty(stagePictureAt(run, at)?.seats)) {
        const replica = frames[0]?.replicas.find((one) => one.id === id);
        // Its pending message to itself may end one more instance, and then the oldest is forgotten.
        const past = summary?.instances?.past.slice(1) ?? [];
        expect(replica?.summary?.instances?.past).toEqual(expect.arrayContaining(past));
      }
      const heal = { type: 'heal' as const, at: script.until + 1, core: [0, 1, 2, 3] };
      const healed = { ...script, steps: [...script.steps, heal], until: heal.at };
      const { violation, faults } = runScript({ harness: harnessOf(name) }, healed);
      expect(violation).toBeNull();
      expect(faults.F19).toBeGreaterThan(0);
      expect(faults.refused).toBe(0);
    },
  );
}

test('a file without values says why nothing can carry on', async () => {
  const { file, replayed } = await opened('raft', recordLikeTabs('raft', { eventsMax: 50 }), {
    run: { anonymous: true },
  });
  await expect(setupFromSavedRun(file, replayed, Infinity)).rejects.toThrow(
    'Names and values were left out',
  );
});
