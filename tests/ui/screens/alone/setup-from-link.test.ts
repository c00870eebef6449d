import { describe, expect, test } from 'vitest';
import { figureEight } from '#protocols/raft/faults/schedules.ts';
import { protocolNamed } from '#protocols/registry.ts';
import {
  noDigestNote,
  otherEndWarning,
  withEndDigest,
} from '#runtime/simulator/scripts/end-digest.ts';
import type { StoredScript } from '#runtime/simulator/scripts/script-check.ts';
import { scriptLinkOf } from '#runtime/simulator/scripts/script-link.ts';
import { setupFromLink } from '#ui/screens/alone/setups/scenarios.ts';
import { SimulatedCluster } from '#ui/screens/alone/simulated-cluster.svelte.ts';
import { linkPayloadOf } from '../../../runtime/budget/hostile-scripts.ts';
import { playTimeline } from './timeline-helpers.ts';

describe('a link', () => {
  const partsOf = (script: StoredScript = figureEight) =>
    (scriptLinkOf(script) ?? '').split('/').slice(2) as [string, string];
  const [version, code] = partsOf();

  test('contains its script', async () => {
    expect(code).toMatch(/^[\w-]{200,1000}$/);
    expect(await setupFromLink(version, code)).toMatchObject({
      scenario: { script: figureEight },
    });
  });

  test('opens from format 8 on, and is refused before', async () => {
    await expect(setupFromLink('7.3', code)).rejects.toThrow('from an older version');
    for (const other of ['8.1', '9.99', '9', '10']) {
      expect((await setupFromLink(other, code)).scenario.script).toEqual(figureEight);
    }
  });

  test('says so if its script has no digest, or ends otherwise than that says', async () => {
    async function problemOf(script: StoredScript): Promise<string> {
      const cluster = new SimulatedCluster();
      await cluster.open(setupFromLink(...partsOf(script)));
      cluster.close();
      return cluster.problem + cluster.note;
    }
    const harness = await protocolNamed('raft').harness();
    // The steps go on after this moment, as in a link to the past of a branch.
    const shared = await withEndDigest({ ...figureEight, until: figureEight.until >> 1 }, harness);
    expect(await problemOf(figureEight)).toBe(noDigestNote);
    expect(await problemOf(shared)).toBe('');
    expect(await problemOf((await playTimeline(figureEight)).storedScript)).toBe('');
    const steps = shared.steps.filter(({ type }) => type !== 'request');
    expect(await problemOf({ ...shared, steps })).toBe(otherEndWarning);
  });

  test.each([{ endDigest: 'call 555 0100' }, { view: 'elsewhere' }])('with %j is damaged', (odd) =>
    expect(setupFromLink(version, linkPayloadOf({ ...figureEight, ...odd }))).rejects.toThrow(
      'damaged',
    ),
  );

  test('says why it cannot be played', async () => {
    for (const broken of [code.slice(9), code.slice(0, 99), '', '%']) {
      await expect(setupFromLink(version, broken)).rejects.toThrow('incomplete or damaged');
    }
    const steps = figureEight.steps.toReversed();
    expect(scriptLinkOf({ ...figureEight, steps })).toBeNull();
    await expect(playTimeline({ ...figureEight, bug: 'none-such' })).rejects.toThrow(
      'no bug “none-such”',
    );
  });
});
