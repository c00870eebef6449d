import { describe, expect, test } from 'vitest';
import { figureEight } from '#protocols/raft/faults/schedules.ts';
import { scriptLinkOf } from '#runtime/simulator/scripts/script-link.ts';
import { setupFromLink } from '#ui/screens/alone/scenarios.ts';
import { playTimeline } from './timeline-helpers.ts';

describe('a link', () => {
  const partsOf = (script = figureEight) =>
    (scriptLinkOf(script) ?? '').split('/').slice(2) as [string, string];
  const [version, code] = partsOf();

  test('contains its script', async () => {
    expect(code).toMatch(/^[\w-]{200,1000}$/);
    expect(await setupFromLink(version, code)).toMatchObject({
      scenario: { script: figureEight },
      warning: '',
    });
  });

  test('names the version that it needs', async () => {
    expect((await setupFromLink('1.1', code)).warning).toContain(
      `needs version 1.1, and this page has ${version}`,
    );
  });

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
